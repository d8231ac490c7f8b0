# `make docs` builds the site into build/docs. Its menu is the index, docs/README.md.
site_name: Quorumbook
site_dir: build/docs
use_directory_urls: false
strict: true
exclude_docs: |
  /hooks/
not_in_nav: |
  /adr/0*.md
  /repository/
  # Reached from metrics.md, sdk.md and rest-api.md.
  /reference/metrics-*.md
  /reference/sdk-*.md
  /reference/rest-api-*.md

theme:
  name: readthedocs
  highlightjs: false # it would load a script from another host
  navigation_depth: 2
extra_css: [site.css]

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

hooks:
  - docs/hooks/references.py
  - docs/hooks/repository.py

plugins:
  - search
  - mkdocstrings:
      handlers:
        python:
          options:
            docstring_style: null
            filters: ["!^_"]
            heading_level: 3
            members_order: source
            merge_init_into_class: true
            show_bases: false
            show_if_no_docstring: true
            show_root_full_path: false
            show_root_heading: true
            show_signature_annotations: true
            show_source: false

markdown_extensions:
  - attr_list
  - sane_lists
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 3
      # The anchors that GitHub and GitLab give the same headings.
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } }
