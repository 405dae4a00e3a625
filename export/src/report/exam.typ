// The layout of an exam. It follows template.typ, and exam.ts appends a call of `sheets` or `keys`.

#let exam = json(bytes(sys.inputs.exam))

#set document(title: exam.name, date: none)
#set page(width: exam.width * 1pt, height: exam.height * 1pt, margin: (x: 40pt, top: 58pt, bottom: 36pt))
#set text(font: "Source Sans 3", size: 10pt)
#set par(spacing: .9em, leading: .55em)
#set heading(bookmarked: false)
#show heading.where(level: 1): set text(15pt)
#show heading.where(level: 2): set text(11.5pt)

#let page-header(owner, place) = block(
  stroke: (bottom: .5pt),
  inset: (bottom: 5pt),
  grid(columns: (1fr, auto), column-gutter: 2em, align: bottom, owner, place),
)

// A continuation is indented further than a nested line, and has no number.
#let pseudocode(lines) = for (index, line) in lines.enumerate() {
  let is-heading = line.kind == "heading"
  set text(9.5pt, ligatures: false)
  block(
    above: if not is-heading { 5pt } else if line.depth == 0 { 10pt } else { 7pt },
    below: 0pt,
    breakable: false,
    // A handler stays in one column, where its indentation can be compared.
    sticky: index + 1 < lines.len() and (line.kind != "statement" or lines.at(index + 1).kind != "heading"),
    fill: if line.change != "" { luma(230) },
    outset: (y: 2.5pt),
    grid(
      columns: (12pt, 9pt, line.depth * 9pt, 1fr),
      align(right, pad(top: 1pt, text(8pt)[#line.number])),
      align(center, strong(line.change)),
      none,
      par(hanging-indent: 27pt, leading: 4pt, text(
        weight: if is-heading { "bold" } else { "regular" },
        style: if line.kind == "comment" { "italic" } else { "normal" },
        line.text,
      )),
    ),
  )
}

#let task(section) = {
  heading(level: 2, section.heading)
  if section.text != "" { par(section.text) }
  if section.items.len() > 0 { list(..section.items) }
}

#let writing-lines(height) = block(height: height, width: 100%, layout(space => {
  for row in range(calc.floor(space.height / 24pt)) {
    place(dy: (row + 1) * 24pt, line(length: 100%, stroke: .4pt + luma(150)))
  }
}))

#let blank-diagram(lanes) = block(height: 1fr, {
  let arrowhead = polygon(fill: black, (0pt, 0pt), (7pt, 3pt), (0pt, 6pt))
  grid(
    columns: (auto, 1fr, auto),
    rows: (1fr,) * lanes.len(),
    align: right + horizon,
    ..lanes.map(name => (pad(right: 8pt, strong(name)), line(length: 100%, stroke: .7pt), arrowhead)).flatten(),
  )
  place(bottom + right)[Time →]
})

#let sheet(copy, index) = {
  let name-line = if exam.asksName [#h(2em) Name: #box(width: 1fr, line(length: 100%, stroke: (thickness: .6pt, dash: "dotted")))]
  let (start, end) = ("start-", "end-").map(prefix => label(prefix + str(index)))
  set page(header: page-header(strong(copy.owner) + name-line, context {
    let before = locate(start).page() - 1
    [#exam.name, page #(here().page() - before) of #(locate(end).page() - before)]
  }))
  let (run, repair, explanation) = copy.tasks
  [#heading(copy.title)#start]
  par(copy.introduction)
  par[*System model.* #copy.model]
  v(4pt)
  columns(2, gutter: 12pt, {
    pseudocode(copy.listing)
    block(above: 14pt, width: 100%, stroke: .4pt, inset: 6pt, breakable: false, text(8.5pt)[*Notation* #list(..copy.notation)])
  })
  pagebreak()
  task(run)
  task(repair)
  writing-lines(1fr)
  task(explanation)
  writing-lines(170pt)
  // Last, so that it is not printed on the back of the protocol.
  page(flipped: true, [#heading(level: 2, run.heading)#end] + blank-diagram(copy.lanes))
}

#let sheets() = for (index, copy) in exam.copies.enumerate() {
  if index > 0 { pagebreak(to: "odd", weak: true) }
  sheet(copy, index)
}

// The diagram gets half of the page, unless it is so tall that it would become illegible.
#let draw-run(copy) = layout(space => {
  let picture = image.with(bytes(copy.svg), format: "svg", alt: copy.alt)
  let height = measure(picture(width: space.width)).height
  let limit = space.height * if height > space.width * 1.1 { 85% } else { 49% }
  align(center, picture(height: calc.min(height, limit)))
})

#let keys() = for copy in exam.copies {
  let (run, repair, explanation) = copy.tasks
  page(header: page-header([*KEY: do not hand out.* #copy.owner], context [#exam.name, page #here().page()]), {
    heading(bookmarked: true, copy.title)
    task(run)
    draw-run(copy)
    par[The run as a script, column by column. The diagram may order independent steps differently.]
    let steps = copy.script.map(code)
    grid(columns: (1fr, 1fr), column-gutter: 12pt, ..steps.chunks(calc.max(1, calc.ceil(steps.len() / 2))).map(half => half.join(linebreak())))
    block(breakable: false, above: 14pt, task(repair) + v(4pt) + pseudocode(copy.listing))
    task(explanation)
  })
}
