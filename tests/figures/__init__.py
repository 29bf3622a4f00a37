"""The figures of docs/reference/performance.md: see `scripts/figures`.

`plan` lists the parts of a run, `measure` runs them, and `results` keeps their raw output. From that output alone,
`tables` and `charts` make what `page` writes into the manual.
"""
