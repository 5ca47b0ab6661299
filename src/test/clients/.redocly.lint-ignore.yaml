../../docs/openapi.json:
  no-unused-components:
    # A released schema name, which generated clients may still import.
    - "#/components/schemas/AskedProjects"
