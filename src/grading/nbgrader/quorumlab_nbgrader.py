"""Lets nbgrader count the points of Quorumlab's checks. The configuration of a course, which `quorumlab course new` writes, loads it.

Answers run in a box, as with `quorumlab grade`: nothing that a student has written runs in this process, or in a kernel.
"""

import functools
import json
import math
import os
import shutil
import subprocess
import sys
from pathlib import Path

import nbformat
from nbformat.v4 import new_output
from nbgrader import utils
from nbgrader.api import Gradebook, MissingEntry
from nbgrader.converters import Autograde, GenerateAssignment, base
from nbgrader.converters.base import NbGraderException
from nbgrader.nbgraderformat import MetadataValidator
from nbgrader.plugins import LateSubmissionPlugin, export
from nbgrader.preprocessors import ClearSolutions, Execute, NbGraderPreprocessor, SaveAutoGrades
from nbgrader.utils import find_all_files


def configure(c, node, folder):
    """Sets what nbgrader needs for a course in this folder; `node` is the program that runs the grader."""
    node = os.environ.get("QUORUMLAB_NODE") or shutil.which(node) or "node"
    grader.command = [node, str(Path(__file__).parent / "nbgrader-server.node.js"), str(folder)]
    c.CourseDirectory.root = str(folder)
    c.CourseDirectory.ignore.append("backups")
    made = GenerateAssignment(coursedir=None).preprocessors
    c.GenerateAssignment.preprocessors = [Release, *(one for one in made if one is not ClearSolutions)]
    c.Autograde.sanitize_preprocessors = [GradeAsSubmitted, *Autograde(coursedir=None).sanitize_preprocessors]
    graded = Autograde(coursedir=None).autograde_preprocessors
    c.Autograde.autograde_preprocessors = [Checks if one is SaveAutoGrades else one for one in graded if one is not Execute]
    c.AssignLatePenalties.plugin_class = LatePoints
    # nbgrader would write grades.csv in the system's code page, which on Windows lacks the letters of many names.
    export.open = functools.partial(open, encoding="utf-8")
    c.ExportApp.plugin_class = ExportFinalGrades
    ExportFinalGrades.course = Path(folder)
    GenerateAssignment.init_notebooks = release_notebooks
    utils.find_all_files = functools.partial(find_files_outside, Path(folder, "source"))
    base.find_all_files = find_files_to_copy


def find_files_outside(source, path, exclude=None):
    """nbgrader would copy the other files of `source`, such as slides with solutions, to the release and the feedback."""
    return [] if Path(path).resolve().is_relative_to(source.resolve()) else find_all_files(path, exclude)


def find_files_to_copy(path, exclude=None):
    """Adds the files that go with the notebooks that are being released from a folder."""
    released = [os.path.join(path, name) for name in sorted(Release.files.get(Path(path).resolve(), ()))]
    return [*utils.find_all_files(path, exclude), *released]


class Grader:
    """Quorumlab's, in a process that grades one notebook after the other."""

    command = []
    process = None
    found = None

    def grade(self, **asked):
        if self.process is None:
            self.process = subprocess.Popen(
                self.command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8"
            )
        self.process.stdin.write(json.dumps(asked) + "\n")
        self.process.stdin.flush()
        answer = self.process.stdout.readline()
        if answer == "":
            self.process = None
            raise RuntimeError("Quorumlab's grader has ended before it answered.")
        reply = json.loads(answer)
        if "error" in reply:
            raise NbGraderException(reply["error"])
        return reply


grader = Grader()


def release_notebooks(converter):
    """Verifies every notebook before nbgrader removes the earlier release or changes its gradebook."""
    base.BaseConverter.init_notebooks(converter)
    Release.files = {}
    for paths in converter.assignments.values():
        for path in map(Path, paths):
            try:
                released = grader.grade(name=path.stem, source=str(path.absolute()))
            except NbGraderException as error:
                converter.log.error("%s", error)
                raise
            Release.notebooks[path.resolve()] = released["notebook"]
            Release.files.setdefault(path.parent.resolve(), set()).update(released["files"])


class Release(NbGraderPreprocessor):
    """Hands out the same copy as `quorumlab course release`: without solutions and hidden checks."""

    notebooks = {}
    files = {}

    def preprocess(self, nb, resources):
        name = resources["nbgrader"]["notebook"]
        released = self.notebooks[Path(resources["metadata"]["path"], f"{name}.ipynb").resolve()]
        return nbformat.reads(json.dumps(released), as_version=4), resources


class GradeAsSubmitted(NbGraderPreprocessor):
    """Grades a notebook before nbgrader clears its outputs and resets its cell types, which the grader looks at."""

    def preprocess(self, nb, resources):
        about = resources["nbgrader"]
        with Gradebook(about["db_url"]) as book:
            submission = book.find_submission(about["assignment"], about["student"])
            timestamp = submission.timestamp and f"{submission.timestamp.isoformat()}Z"
            extension = submission.extension.total_seconds() / 86_400 if submission.extension else 0
        grader.found = grader.grade(
            name=about["notebook"], student=about["student"], notebook=nb, timestamp=timestamp, extension=extension
        )
        # nbgrader stops the whole class at a copied cell. The copy that counts keeps the metadata.
        counting = {one["cell"] for one in grader.found["grades"].values()}
        seen = set()
        for _, cell in sorted(enumerate(nb.cells), key=lambda pair: pair[0] not in counting):
            name = get_grade_id(cell)
            if name is None or name in seen:
                cell.metadata.pop("nbgrader", None)
            seen.add(name)
        return nb, resources


def get_grade_id(cell):
    """Returns None if the cell has no valid nbgrader metadata."""
    try:
        MetadataValidator().validate_cell(cell)
        return cell.metadata.nbgrader.grade_id
    except Exception:
        return None


class Checks(SaveAutoGrades):
    """Shows under each answer what the check says of it, and keeps the points."""

    def preprocess(self, nb, resources):
        about = resources["nbgrader"]
        found = grader.found
        for output in found["outputs"]:
            cell = nb.cells[output["cell"]]
            if cell.cell_type == "code":
                cell.outputs.append(new_output("display_data", {"text/html": output["html"]}))
        nb, resources = super().preprocess(nb, resources)
        with Gradebook(about["db_url"]) as book:
            if found["due"] is not None:
                book.update_or_create_assignment(about["assignment"], duedate=found["due"])
            notebook = book.find_submission_notebook(about["notebook"], about["assignment"], about["student"])
            for grade in notebook.grades:
                self.keep(grade, found["grades"].get(grade.name))
            book.db.commit()
        return nb, resources

    @staticmethod
    def keep(grade, found):
        """By their names, not by their cells: students copy, move and delete those."""
        # Cells of the teacher's own, and what the grader cannot tell, are for the teacher to look at.
        by_hand = found is None or found["verdict"] == "by hand"
        grade.auto_score = None if by_hand else round(found["share"] * grade.max_score, 2)
        grade.needs_manual_grade = by_hand or found["verdict"] == "stopped" or grade.manual_score is not None

    def _add_score(self, cell, resources):
        """nbgrader's own way reads the outputs of cells: any student can print what it looks for."""


class LatePoints(LateSubmissionPlugin):
    """What a late notebook loses, by `late` in course.json."""

    def late_submission_penalty(self, student_id, score, total_seconds_late):
        late = grader.found["late"]
        counted = grader.found["daysLate"]
        days = (math.ceil(total_seconds_late / 86_400) if counted is None else counted) - late.get("freeDays", 0)
        return score * min(1, late.get("lostPerDay", 0) * max(0, days))


class ExportFinalGrades(export.CsvExportPlugin):
    """Refuses to export while nbgrader would write a 0 that nobody has decided, or would ignore a decision."""

    course = Path()

    def export(self, gradebook):
        problems = [*self.check_overrides()]
        for assignment in gradebook.assignments:
            if not self.assignment or assignment.name in map(str, self.assignment):
                problems += [*self.check_marks(assignment), *self.check_files(gradebook, assignment)]
        if problems:
            sys.exit("\n".join([*problems, "Nothing was exported."]))
        super().export(gradebook)

    def is_exported(self, student):
        return not self.student or student in map(str, self.student)

    def check_overrides(self):
        try:
            if grader.grade(overrides=True)["hasOverrides"]:
                yield (
                    "overrides.csv has marks or extensions, which nbgrader does not read. Take the grades from "
                    "`quorumlab grade`, or enter those rows in Formgrader and delete them from the file."
                )
        except NbGraderException as error:
            yield str(error)

    def check_marks(self, assignment):
        unmarked = sorted(
            submission.student.id
            for submission in assignment.submissions
            if self.is_exported(submission.student.id)
            and any(
                grade.manual_score is None and grade.needs_manual_grade
                for notebook in submission.notebooks
                for grade in notebook.grades
            )
        )
        if unmarked:
            yield (
                f"{assignment.name} has unmarked answers of {', '.join(unmarked)}. "
                "Start nbgrader with `lab` in place of `export`, and mark them under Nbgrader > Formgrader."
            )

    def check_files(self, gradebook, assignment):
        for folder in sorted((self.course / "submitted").glob("*/")):
            if not folder.is_dir() or not self.is_exported(folder.name):
                continue
            for notebook in assignment.notebooks:
                expected = Path(folder.name, assignment.name, f"{notebook.name}.ipynb")
                if (self.course / "autograded" / expected).exists() or is_marked(gradebook, notebook, folder.name):
                    continue
                for path in self.list_ungraded(folder, assignment)[:1]:
                    yield (
                        f"{path.relative_to(self.course)} has not been graded, so {folder.name} would get 0 for "
                        f"{notebook.name}. If it is that notebook, save it as {'submitted' / expected}, and run "
                        f"`autograde {assignment.name} --force`. Otherwise move it out of `submitted`."
                    )

    def list_ungraded(self, folder, assignment):
        """Lists a student's files that may be for an assignment: those in its folder, and notebooks in no assignment's."""
        ungraded = []
        for path in sorted(folder.rglob("*")):
            parts = path.relative_to(folder).parts
            is_stray = path.suffix == ".ipynb" and not (self.course / "source" / parts[0]).is_dir()
            is_clutter = any(part.startswith(".") or part == "backups" for part in parts)
            is_work = path.is_file() and path.name != "timestamp.txt" and not is_clutter
            is_graded = path.suffix == ".ipynb" and self.course.joinpath("autograded", folder.name, *parts).exists()
            if is_work and not is_graded and (parts[0] == assignment.name or is_stray):
                ungraded.append(path)
        return ungraded


def is_marked(gradebook, notebook, student):
    """Whether the teacher has given the points of a notebook by hand."""
    try:
        grades = gradebook.find_submission_notebook(notebook.name, notebook.assignment.name, student).grades
    except MissingEntry:
        return False
    return all(grade.manual_score is not None for grade in grades)
