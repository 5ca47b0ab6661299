package org.hito.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates a form schema and collects everything outside the supported subset: the form's attributes, names and nesting. */
final class FormSchemaValidator {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private static final int DEEPEST = 6;
    /** Property that makes a group a step. */
    static final String STEP = "step";

    private final String file;
    private final List<SchemaProblem> problems = new ArrayList<>();
    /** Describes the group or list that contains the current component. */
    private String around = "";

    private JsonNode whole = MissingNode.getInstance();

    private FormSchemaValidator(String file) {
        this.file = file;
    }

    static ObjectNode verified(String file, String json) {
        FormSchemaValidator rules = new FormSchemaValidator(file);
        try {
            if (JSON.readTree(json) instanceof ObjectNode form) {
                ModelerJsonNormaliser.normalise(form);
                rules.form(form);
                if (rules.problems.isEmpty()) {
                    return form;
                }
            } else {
                rules.refuse("", SchemaErrorMessage.of("not-object"));
            }
        } catch (JacksonException e) {
            rules.refuse("", SchemaErrorMessage.of("not-json", e.getOriginalMessage()));
        }
        throw new UnsupportedFormSchemaException(rules.problems);
    }

    private void form(ObjectNode form) {
        whole = form;
        for (String attribute : form.propertyNames()) {
            if (!ComponentAttributes.formAllows(attribute)) {
                refuse("", SchemaErrorMessage.of("attribute", attribute));
            }
        }
        if (form.path("id").asString("").isBlank()) {
            refuse("", SchemaErrorMessage.of("id-missing"));
        } else if (!form.path("id").asString("").matches("[A-Za-z][A-Za-z0-9_-]{0,60}")) {
            refuse("", SchemaErrorMessage.of("id"));
        }

        if (!form.path("components").isArray() || form.path("components").isEmpty()) {
            refuse("", SchemaErrorMessage.of("empty"));
            return;
        }
        components(form.path("components"), new Level("", new HashSet<>(), false, false, "", ""), 1);
        around = "";
        if (problems.isEmpty() && form.path("components").valueStream().anyMatch(FormSchemaValidator::isStep)) {
            steps(form.path("components"));
        }
    }

    /** Either all top-level components are steps or none is, and a step cannot be conditional. */
    private void steps(JsonNode components) {
        components.forEach(component -> {
            String name = SchemaEdits.name(component);
            if (!isStep(component)) {
                refuse(name, SchemaErrorMessage.of("outside-step"));
            } else if (component.has("conditional")
                    || component.path("label").asString("").isBlank()) {
                refuse(name, SchemaErrorMessage.of("step"));
            }
        });
    }

    private static boolean isStep(JsonNode component) {
        return component.path("properties").has(STEP);
    }

    /**
     * The keys of one object in the data. Groups without a path share those of their level.
     *
     * @param place the position of its components in the file
     * @param around a description of the enclosing group or list
     */
    private record Level(
            String prefix, Set<String> names, boolean inList, boolean fixedRows, String place, String around) {}

    private void components(JsonNode components, Level level, int depth) {
        int index = 0;
        for (JsonNode node : components) {
            String place = level.place() + "components[" + index++ + "]";
            around = level.around();
            if (!(node instanceof ObjectNode component)) {
                refuse(place, SchemaErrorMessage.of("not-object"));
                continue;
            }
            String typeName = component.path("type").asString("");
            FieldType.named(typeName)
                    .ifPresentOrElse(
                            type -> component(type, component, place, level, depth),
                            () -> refuse(
                                    describe(component, place, level),
                                    SchemaErrorMessage.of("type", typeName, FieldType.inputTypeNames())));
        }
    }

    /** Names a component so that the form's author can find it: by key, id or label, or else by its position in the file. */
    private static String describe(JsonNode component, String place, Level level) {
        return Stream.of("key", "path", "id")
                .map(it -> component.path(it).asString(""))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .map(it -> level.prefix() + it)
                .orElseGet(() -> {
                    String label = component.path("label").asString("");
                    return label.isEmpty() ? place : place + " '" + label + "'";
                });
    }

    private void component(FieldType type, ObjectNode component, String place, Level level, int depth) {
        String name = SchemaEdits.name(component);
        String path = name.isEmpty() ? describe(component, place, level) : level.prefix() + name;
        boolean keyless = SchemaEdits.key(component).isEmpty();
        if (keyless && type != FieldType.GROUP && type != FieldType.TEXT && type != FieldType.SEPARATOR) {
            refuse(path, SchemaErrorMessage.of("key", type == FieldType.LIST ? "path" : "key"));
        } else if (!name.matches(ListRules.NAME)) {
            refuse(path, SchemaErrorMessage.of("name"));
        }
        ComponentRules rules = new ComponentRules(type, component, reason -> refuse(path, reason));
        rules.check(level.names());
        if (!level.names().add(name)) {
            refuse(path, SchemaErrorMessage.of("duplicate", name));
        }
        if (isStep(component)
                && (depth > 1
                        || type != FieldType.GROUP
                        || !"true"
                                .equals(component.path("properties").path(STEP).asString("")))) {
            refuse(path, SchemaErrorMessage.of("step-property"));
        }
        ListRules.check(whole, component, level.inList(), reason -> refuse(path, reason));
        if (component.path("properties").has(FormField.FOLDED)) {
            folded(type, component, path);
        }
        if (type == FieldType.LIST && level.inList()) {
            refuse(path, SchemaErrorMessage.of("nested-list"));
        }
        if (level.inList() && !level.fixedRows() && component.path("readonly").asBoolean(false)) {
            refuse(path, SchemaErrorMessage.of("readonly-row"));
        }
        if (!type.isContainer()) {
            return;
        }
        if (!component.path("components").isArray()
                || component.path("components").isEmpty()) {
            refuse(path, SchemaErrorMessage.of("empty"));
        } else if (depth == DEEPEST) {
            refuse(path, SchemaErrorMessage.of("depth", DEEPEST));
        } else {
            components(component.path("components"), inside(type, component, path, place, level), depth + 1);
        }
    }

    /** A collapsed section must not contain required fields, which users would have to search for. */
    private void folded(FieldType type, JsonNode component, String path) {
        if (!type.isContainer()
                || !"true"
                        .equals(component
                                .path("properties")
                                .path(FormField.FOLDED)
                                .asString(""))
                || component.path("label").asString("").isBlank()) {
            refuse(path, SchemaErrorMessage.of("folded"));
        } else if (type == FieldType.LIST ? isRequired(component) : hasRequiredField(component)) {
            refuse(path, SchemaErrorMessage.of("folded-required"));
        }
    }

    private static boolean hasRequiredField(JsonNode group) {
        return group.path("components")
                .valueStream()
                .anyMatch(it -> isRequired(it) || it.path("type").asString("").equals("group") && hasRequiredField(it));
    }

    private static boolean isRequired(JsonNode component) {
        return component.path("validate").path("required").asBoolean(false);
    }

    private static Level inside(FieldType type, JsonNode component, String path, String place, Level level) {
        boolean list = type == FieldType.LIST;
        String label = component.path("label").asString("");
        String around = label.isEmpty() ? path : label;
        if (SchemaEdits.key(component).isEmpty()) {
            return new Level(level.prefix(), level.names(), level.inList(), level.fixedRows(), place + ".", around);
        }
        return new Level(
                path + ".",
                new HashSet<>(),
                level.inList() || list,
                list ? !component.path("allowAddRemove").asBoolean(false) : level.fixedRows(),
                place + ".",
                around);
    }

    private void refuse(String field, SchemaErrorMessage reason) {
        problems.add(new SchemaProblem(
                file, field, around.isEmpty() ? reason : SchemaErrorMessage.of("inside", reason, around)));
    }
}
