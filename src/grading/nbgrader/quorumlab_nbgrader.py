"""Lets nbgrader count the points of Quorumlab's checks. The configuration of a course, which `quorumlab course new` writes, loads it.

Answers run in a box, as with `quorumlab grade`: nothing that a student has written runs in this process, or in a kernel.
"""

import json
import math
import subprocess
from pathlib import Path

from dateutil.parser import parse
from nbformat.v4 import new_output
from nbgrader.api import Gradebook
from nbgrader.converters import Autograde, GenerateAssignment
from nbgrader.plugins import LateSubmissionPlugin
from nbgrader.preprocessors import ClearSolutions, Execute, SaveAutoGrades

# What `quorumlab course new` calls the cells with a check: assignment-4-1.
OURS = "assignment-"

# What stands in the place of a teacher's own `BEGIN SOLUTION`.
STUB = "// Write your answer here.\nthrow new Error('not done yet');"


def configure(c, node, folder):
    """Sets what nbgrader needs for a course in this folder; `node` is the program that runs the grader."""
    grader.command = [node, str(Path(__file__).parent.parent / "nbgrader-server.node.js")]
    course.file = Path(folder) / "course.json"
    c.CourseDirectory.root = str(folder)
    c.ClearSolutions.code_stub = {"typescript": STUB}
    made = GenerateAssignment(coursedir=None).preprocessors
    c.GenerateAssignment.preprocessors = [KeepStubs if one is ClearSolutions else one for one in made]
    graded = Autograde(coursedir=None).autograde_preprocessors
    c.Autograde.autograde_preprocessors = [Checks if one is SaveAutoGrades else one for one in graded if one is not Execute]
    c.AssignLatePenalties.plugin_class = LatePoints


class Grader:
    """Quorumlab's, in a process that grades one notebook after the other."""

    command = []
    process = None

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
        return json.loads(answer)


class Course:
    """Its settings: the same file as `quorumlab grade` reads."""

    file = None

    def read(self):
        return json.loads(self.file.read_text("utf-8")) if self.file.exists() else {}


grader = Grader()
course = Course()


class KeepStubs(ClearSolutions):
    """Cells with a check are handed out as they are: their stub stands there already."""

    def preprocess_cell(self, cell, resources, cell_index):
        if cell.metadata.get("nbgrader", {}).get("grade_id", "").startswith(OURS):
            return cell, resources
        return super().preprocess_cell(cell, resources, cell_index)


class Checks(SaveAutoGrades):
    """Grades a notebook, shows under each answer what the check says of it, and keeps the points."""

    def preprocess(self, nb, resources):
        about = resources["nbgrader"]
        code = [cell for cell in nb.cells if cell.cell_type == "code"]
        found = grader.grade(
            student=about["student"],
            ownCases=course.read().get("ownCases", False),
            cells=[cell.source for cell in code],
        )
        for output in found["outputs"]:
            code[output["cell"]].outputs.append(new_output("display_data", {"text/html": output["html"]}))
        nb, resources = super().preprocess(nb, resources)
        with Gradebook(about["db_url"]) as book:
            due = course.read().get("due", {}).get(about["assignment"])
            if due is not None:
                book.update_or_create_assignment(about["assignment"], duedate=parse(due))
            notebook = book.find_submission_notebook(about["notebook"], about["assignment"], about["student"])
            grades = {OURS + one["assignment"].replace(".", "-"): one for one in found["grades"]}
            for grade in notebook.grades:
                self.keep(grade, grades.get(grade.name))
            book.db.commit()
        return nb, resources

    @staticmethod
    def keep(grade, found):
        """By their names, not by their cells: students copy, move and delete those."""
        if found is None and grade.name.startswith(OURS):
            found = {"verdict": "missing", "points": 0}
        # Cells of the teacher's own, and what the grader cannot tell, are for the teacher to look at.
        by_hand = found is None or found["verdict"] == "by hand"
        grade.auto_score = None if by_hand else found["points"]
        grade.needs_manual_grade = by_hand or grade.manual_score is not None

    def _add_score(self, cell, resources):
        """nbgrader's own way reads the outputs of cells: any student can print what it looks for."""


class LatePoints(LateSubmissionPlugin):
    """What a late notebook loses, by `late` in course.json."""

    def late_submission_penalty(self, student_id, score, total_seconds_late):
        late = course.read().get("late", {})
        days = math.ceil(total_seconds_late / 86_400) - late.get("freeDays", 0)
        return score * min(1, late.get("lostPerDay", 0) * max(0, days))
