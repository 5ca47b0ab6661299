package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.organisation.sheet.HeadingKeywordMatcher.Topic;
import org.hito.platform.colombia.ActivityCodes;
import org.hito.platform.colombia.TaxId;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/**
 * Guesses which field each column of an uploaded spreadsheet of organisations holds, from its heading and sample
 * values. It also lists the fields for which several columns are candidates.
 */
final class ColumnProposal {

    private static final int SAMPLE = 200;

    private final Sheet sheet;
    private final OrganisationSheetLabels sheetLabels;
    private final HeadingKeywordMatcher headingKeywordMatcher;
    private final List<@Nullable String> keys;
    private final List<ColumnChoice> choices = new ArrayList<>();
    private final boolean namesPeople;

    /** @param known the field of each column whose whole heading is known */
    ColumnProposal(
            Sheet sheet,
            List<@Nullable String> known,
            OrganisationSheetLabels sheetLabels,
            HeadingKeywordMatcher headingKeywordMatcher) {
        this.sheet = sheet;
        this.sheetLabels = sheetLabels;
        this.headingKeywordMatcher = headingKeywordMatcher;
        this.keys = new ArrayList<>(known);
        if (!keys.contains(Column.CHECK_DIGIT.name())) {
            first(Column.CHECK_DIGIT, free(it -> about(it, Topic.CHECK_DIGIT) && all(it, "[0-9]([.,]0)?")));
        }
        choose(Column.TAX_ID, where(it -> holds(it, Column.TAX_ID) || isFree(it) && isTaxId(it)), this::taxIdRank);
        choose(Column.NAME, where(it -> holds(it, Column.NAME) || isFree(it) && isFirmName(it)), this::nameRank);
        proposeActivities();
        List<Integer> people = where(it -> (isFree(it) || holds(it, DetailColumn.CONTACT_NAME)) && isPersonName(it));
        namesPeople = !people.isEmpty();
        proposeContact(people);
        if (!keys.contains(Column.MUNICIPALITY.name())) {
            choose(Column.MUNICIPALITY, free(this::isMunicipality), it -> 0);
        }
    }

    List<@Nullable String> keys() {
        return keys;
    }

    List<ColumnChoice> choices() {
        return choices;
    }

    /** Whether a column such as "Número de identificación" may hold the number of the person in the row. */
    boolean mayIdentifyPeople(int column) {
        List<String> numbers = sample(column).toList();
        long ofFirms = numbers.stream()
                .filter(it -> TaxId.read(it)
                        .filter(typed -> typed.taxId().digits().matches("[89][0-9]{8}"))
                        .isPresent())
                .count();
        return namesPeople
                && sheetLabels.columns().find(heading(column)) == Column.TAX_ID
                && !about(column, Topic.TAX_ID)
                && ofFirms * 2 < numbers.size();
    }

    private boolean isTaxId(int column) {
        return about(column, Topic.TAX_ID)
                && sample(column).anyMatch(it -> TaxId.read(it).isPresent());
    }

    private boolean isMunicipality(int column) {
        return about(column, Topic.MUNICIPALITY)
                && !about(column, Topic.PERSON)
                && !about(column, Topic.OTHER_PLACE)
                && hasData(column)
                && !all(column, "[0-9.,]+");
    }

    private int taxIdRank(int column) {
        return (about(column, Topic.TAX_ID) ? 0 : 1) + (about(column, Topic.PERSON) ? 2 : 0);
    }

    private boolean isFirmName(int column) {
        return !about(column, Topic.PERSON)
                && !about(column, Topic.CONSENT)
                && (about(column, Topic.LEGAL_NAME) || about(column, Topic.NAME) && about(column, Topic.FIRM));
    }

    /** A chamber's extract has the legal form under "Organización", and a form has the person under "Nombre". */
    private int nameRank(int column) {
        if (about(column, Topic.LEGAL_NAME)) {
            return 0;
        }
        return sheetLabels.is(heading(column), OrganisationSheetLabels.Hint.ANY_NAME)
                ? 3
                : about(column, Topic.NAME) ? 1 : 2;
    }

    private boolean isPersonName(int column) {
        boolean heading = holds(column, DetailColumn.CONTACT_NAME)
                || sheetLabels.is(heading(column), OrganisationSheetLabels.Hint.ANY_NAME)
                || about(column, Topic.NAME) && about(column, Topic.PERSON)
                || about(column, Topic.FULL_NAME) && !about(column, Topic.FIRM);
        return heading
                && !about(column, Topic.CONSENT)
                && hasData(column)
                && sample(column).noneMatch(it -> it.contains("@"));
    }

    private void proposeActivities() {
        List<Integer> coded = free(it -> about(it, Topic.ACTIVITY)
                && sample(it).anyMatch(code -> ActivityCodes.classOf(code).isPresent()));
        coded.forEach(it -> keys.set(it, DetailColumn.OTHER_ACTIVITIES.name()));
        List<Integer> main = where(it -> holds(it, DetailColumn.MAIN_ACTIVITY));
        main.forEach(it -> keys.set(it, DetailColumn.OTHER_ACTIVITIES.name()));
        first(DetailColumn.MAIN_ACTIVITY, main.isEmpty() ? coded : main);
    }

    /** A contact needs a name and an address. Without both, the person's other columns are not used either. */
    private void proposeContact(List<Integer> names) {
        List<Integer> surnames = candidates(DetailColumn.CONTACT_SURNAME, it -> false);
        List<Integer> mails = candidates(DetailColumn.CONTACT_MAIL, it -> about(it, Topic.MAIL)).stream()
                .filter(it -> sample(it).anyMatch(cell -> cell.contains("@")))
                .toList();
        // "Nombre de pantalla de correo electrónico" repeats the address with a name.
        List<Integer> addresses =
                mails.stream().filter(it -> !about(it, Topic.NAME)).toList();
        List<Integer> consents = candidates(DetailColumn.CONTACT_CONSENT, it -> about(it, Topic.CONSENT));
        List<Integer> phones = candidates(DetailColumn.CONTACT_PHONE, it -> about(it, Topic.PHONE)).stream()
                .filter(it -> sample(it).anyMatch(cell -> cell.matches(".*[0-9]{3}.*")))
                .toList();
        List<Integer> positions = candidates(DetailColumn.CONTACT_POSITION, it -> about(it, Topic.POSITION));
        keys.replaceAll(it -> it != null && it.startsWith("CONTACT_") ? null : it);
        if (names.isEmpty() || addresses.isEmpty()) {
            return;
        }
        choose(DetailColumn.CONTACT_NAME, names, it -> 0);
        choose(DetailColumn.CONTACT_MAIL, addresses, it -> about(it, Topic.FIRM) ? 1 : 0);
        assign(DetailColumn.CONTACT_SURNAME, surnames);
        assign(DetailColumn.CONTACT_CONSENT, consents);
        first(DetailColumn.CONTACT_PHONE, phones.stream().filter(this::isFree).toList());
        first(
                DetailColumn.CONTACT_POSITION,
                positions.stream().filter(this::isFree).toList());
    }

    private List<Integer> candidates(DetailColumn field, IntPredicate heading) {
        return where(it -> (holds(it, field) || isFree(it) && heading.test(it)) && hasData(it));
    }

    /** Proposes the candidate with data and the lowest rank. */
    private void choose(Enum<?> field, List<Integer> candidates, ToIntFunction<Integer> rank) {
        candidates.forEach(it -> keys.set(it, null));
        candidates.stream()
                .min(Comparator.comparing((Integer it) -> !hasData(it)).thenComparingInt(rank))
                .ifPresent(it -> keys.set(it, field.name()));
        choices.add(ColumnChoice.between(field.name(), candidates));
    }

    private void first(Enum<?> field, List<Integer> columns) {
        columns.stream().limit(1).forEach(it -> keys.set(it, field.name()));
    }

    private void assign(Enum<?> field, List<Integer> columns) {
        columns.stream().filter(this::isFree).forEach(it -> keys.set(it, field.name()));
    }

    private List<Integer> where(IntPredicate condition) {
        return IntStream.range(0, keys.size()).filter(condition).boxed().toList();
    }

    private List<Integer> free(IntPredicate condition) {
        return where(it -> isFree(it) && condition.test(it));
    }

    private boolean isFree(int column) {
        return keys.get(column) == null;
    }

    private boolean holds(int column, Enum<?> field) {
        return field.name().equals(keys.get(column));
    }

    private boolean about(int column, Topic topic) {
        return headingKeywordMatcher.mentions(heading(column), topic);
    }

    private String heading(int column) {
        return sheet.header().get(column);
    }

    private boolean hasData(int column) {
        return sample(column).findAny().isPresent();
    }

    private boolean all(int column, String pattern) {
        return hasData(column) && sample(column).allMatch(it -> it.matches(pattern));
    }

    private Stream<String> sample(int column) {
        return sheet.lines().stream()
                .map(it -> it.cell(column))
                .filter(it -> !it.isEmpty())
                .limit(SAMPLE);
    }
}
