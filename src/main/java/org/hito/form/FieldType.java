package org.hito.form;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The supported types of form component. */
public enum FieldType {
    TEXTFIELD("textfield"),
    TEXTAREA("textarea"),
    NUMBER("number"),
    DATE("datetime"),
    SELECT("select"),
    RADIO("radio"),
    CHECKBOX("checkbox"),
    CHECKLIST("checklist"),
    TAGLIST("taglist"),
    FILES("filepicker"),
    GROUP("group"),
    LIST("dynamiclist"),
    TEXT("text"),
    SEPARATOR("separator");

    private final String camundaName;

    FieldType(String camundaName) {
        this.camundaName = camundaName;
    }

    static Optional<FieldType> named(String camundaName) {
        for (FieldType type : values()) {
            if (type.camundaName.equals(camundaName)) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    /** The name of this kind in Camunda Forms JSON. */
    public String camundaName() {
        return camundaName;
    }

    /** Returns the names of the types that take input, separated by commas. */
    static String inputTypeNames() {
        return Stream.of(values())
                .filter(it -> !it.isContainer() && it != TEXT && it != SEPARATOR)
                .map(FieldType::camundaName)
                .collect(Collectors.joining(", "));
    }

    /** Whether the answer is one or several of a list of options. */
    public boolean isChoice() {
        return this == SELECT || this == RADIO || isMultipleChoice();
    }

    public boolean isMultipleChoice() {
        return this == CHECKLIST || this == TAGLIST;
    }

    public boolean isText() {
        return this == TEXTFIELD || this == TEXTAREA;
    }

    /** Whether it holds other fields. */
    public boolean isContainer() {
        return this == GROUP || this == LIST;
    }
}
