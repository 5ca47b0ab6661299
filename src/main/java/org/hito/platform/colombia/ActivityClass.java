package org.hito.platform.colombia;

/**
 * An entry of CIIU, Colombia's standard classification of economic activities.
 *
 * @param code four digits
 * @param name the official name
 */
public record ActivityClass(String code, String name) {

    private static final int SHORT = 100;

    /** Returns the name without its exceptions and secondary clauses. */
    public String shortName() {
        String first = name.replaceFirst("(;|,? \\(|,? excepto ).*", "");
        return first.length() > SHORT ? first.substring(0, first.lastIndexOf(' ', SHORT)) : first;
    }

    @Override
    public String toString() {
        return code + " " + name;
    }
}
