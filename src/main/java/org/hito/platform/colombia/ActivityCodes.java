package org.hito.platform.colombia;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the codes of CIIU, Colombia's classification of economic activities, as people and registers write them. */
public final class ActivityCodes {

    private static final Pattern CLASS =
            Pattern.compile("(?s)(?:[A-Ua-u][ -]?)?([0-9]{3,4})(?:[0-9]{2})?(?:[^0-9].*)?");

    /** A spreadsheet may have formatted the code as a number. */
    private static final Pattern THOUSANDS = Pattern.compile("(?<=^[0-9])[., ](?=[0-9]{3})");

    private static final Pattern THIRD_REVISION = Pattern.compile("[A-Qa-q][ -]?[0-9]{6}(?![0-9])");

    private ActivityCodes() {}

    /** Chambers wrote the codes of Rev. 3 as a letter and six digits. The same class means another activity in Rev. 4. */
    public static boolean isThirdRevision(String written) {
        return THIRD_REVISION.matcher(written).lookingAt();
    }

    /** The four digits of a class. It accepts a section letter, a subclass, a name after the code, and a lost leading zero. */
    public static Optional<String> classOf(String written) {
        Matcher code = CLASS.matcher(THOUSANDS.matcher(written).replaceFirst(""));
        return code.matches() ? Optional.of("0".repeat(4 - code.group(1).length()) + code.group(1)) : Optional.empty();
    }

    /** The distinct entries of a typed list, without their section letters. */
    public static List<String> split(String list) {
        return Stream.of(list.split("[\\s,;]+"))
                .filter(it -> !it.isEmpty())
                .map(it -> it.replaceFirst("^[A-Ua-u](?=[0-9])", ""))
                .distinct()
                .toList();
    }
}
