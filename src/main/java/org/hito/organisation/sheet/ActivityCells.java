package org.hito.organisation.sheet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.activity.EconomicActivityCodes;
import org.hito.organisation.activity.OrganisationActivity.CiiuRevision;
import org.hito.platform.colombia.ActivityClasses;
import org.hito.platform.colombia.ActivityCodes;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the economic activity codes (CIIU, Colombia's ISIC) in a spreadsheet of organisations. The edition of the
 * classification is detected once for the whole file.
 */
final class ActivityCells {

    private static final String REVISION = "ciiuRevision";
    private static final int SAMPLE = 200;

    /** Separates codes, and not the words of a name that follows one. */
    private static final Pattern SEPARATOR =
            Pattern.compile("(?:(?<!^[0-9]),|[;/|\\n]|(?<=[0-9]{4})(?:\\s+y\\s|\\s*-|\\s))\\s*(?=[A-Ua-u]?[0-9]{3})");

    private final MappedSheet mapped;
    private final List<Integer> columns;
    private final List<String> sample;
    private final CiiuRevision revision;
    private final Map<String, Boolean> listed = new HashMap<>();

    ActivityCells(MappedSheet mapped) {
        this.mapped = mapped;
        this.columns = Stream.of(DetailColumn.MAIN_ACTIVITY, DetailColumn.OTHER_ACTIVITIES)
                .flatMap(it -> mapped.columns(it.name()).stream())
                .toList();
        this.sample = mapped.sheet().lines().stream()
                .flatMap(line -> entries(line, columns))
                .filter(it -> ActivityCodes.classOf(it).isPresent())
                .limit(SAMPLE)
                .toList();
        this.revision = Objects.requireNonNullElse(
                mapped.answers().get(REVISION, CiiuRevision.class),
                isThirdRevision() ? CiiuRevision.THIRD : CiiuRevision.FOURTH);
    }

    private boolean isThirdRevision() {
        return !sample.isEmpty() && sample.stream().allMatch(ActivityCodes::isThirdRevision);
    }

    /** Asked if a third or more of the codes are no classes of the fourth revision, unless their form tells the revision. */
    Optional<Question> question() {
        long unknown = sample.stream().filter(it -> !isListed(it)).count();
        if (unknown < 2 || unknown * 3 < sample.size() || isThirdRevision()) {
            return Optional.empty();
        }
        return Optional.of(new Question(
                        REVISION,
                        Message.of("actor.import.revision"),
                        Stream.of(CiiuRevision.values())
                                .map(Question.Option::of)
                                .toList(),
                        mapped.answers().get(REVISION) == null ? null : revision.name())
                .inColumns(columns));
    }

    /** Null if the row has no valid code. Of several codes in the main column, the first is the main one. */
    @Nullable
    EconomicActivityCodes of(Sheet.Line line) {
        String main = entries(line, mapped.columns(DetailColumn.MAIN_ACTIVITY.name()))
                .limit(1)
                .flatMap(it -> code(it).stream())
                .findFirst()
                .orElse("");
        String others = entries(line, columns)
                .flatMap(it -> code(it).stream())
                .filter(it -> !it.equals(main))
                .distinct()
                .collect(Collectors.joining(", "));
        return main.isEmpty() && others.isEmpty() ? null : new EconomicActivityCodes(revision, main, others);
    }

    boolean hasInvalidCode(Sheet.Line line) {
        return entries(line, columns).anyMatch(it -> code(it).isEmpty());
    }

    private Optional<String> code(String entry) {
        return ActivityCodes.classOf(entry).filter(it -> revision == CiiuRevision.THIRD || isListed(entry));
    }

    private boolean isListed(String entry) {
        return listed.computeIfAbsent(
                entry,
                it -> !ActivityCodes.isThirdRevision(it)
                        && ActivityCodes.classOf(it)
                                .flatMap(ActivityClasses::of)
                                .isPresent());
    }

    /** A cell without a digit, such as "No reporta", has no entry. */
    private static Stream<String> entries(Sheet.Line line, List<Integer> columns) {
        return columns.stream()
                .map(line::multiline)
                .flatMap(SEPARATOR::splitAsStream)
                .map(String::strip)
                .filter(it -> it.chars().anyMatch(Character::isDigit));
    }
}
