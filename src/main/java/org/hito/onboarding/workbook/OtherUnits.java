package org.hito.onboarding.workbook;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.form.typed.QuantityParser;
import org.hito.onboarding.past.PastSheet;
import org.hito.platform.text.NameNormaliser;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.value.StatedUnit;

/** Finds the targets and measurements of a workbook whose unit is not that of their indicator. */
final class OtherUnits {

    private static final String UNIT = "unit";

    private OtherUnits() {}

    /** The rows of each sheet, indicator and unit, with the question that they share. Another currency or scale is an error instead. */
    static Map<Question, List<WorkbookRow>> in(List<WorkbookRow> rows, List<Indicator> stored) {
        Map<String, String> units = new HashMap<>();
        stored.forEach(it -> units.putIfAbsent(NameNormaliser.of(it.name()), it.unit()));
        rows.stream()
                .filter(it -> it.isIn(PastSheet.INDICATORS.key()))
                .forEach(it -> units.putIfAbsent(NameNormaliser.of(it.text("name")), it.text(UNIT)));
        Map<Question, List<WorkbookRow>> questions = new LinkedHashMap<>();
        rows.stream()
                .filter(it -> it.isIn(PastSheet.TARGETS.key()) || it.isIn(PastSheet.MEASUREMENTS.key()))
                .collect(Collectors.groupingBy(
                        it -> List.of(it.sheetNumber(), indicator(it), it.text(UNIT)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .forEach(same -> Optional.ofNullable(units.get(indicator(same.get(0))))
                        .flatMap(unit -> question(same, unit))
                        .ifPresent(it -> questions.put(it, same)));
        return questions;
    }

    private static Optional<Question> question(List<WorkbookRow> same, String unit) {
        WorkbookRow first = same.get(0);
        StatedUnit stated = first.mapped().statedUnit("value");
        boolean ofSheet = first.text(UNIT).isEmpty() && stated.currency().isEmpty();
        String written = ofSheet ? stated.name() : first.text(UNIT);
        if (QuantityParser.isSameUnit(written, unit)
                || NamedCurrency.differ(written, unit)
                || (!ofSheet && QuantityParser.scale(written) != QuantityParser.scale(unit))) {
            return Optional.empty();
        }
        return Question.aboutRows(
                        first.mapped()
                                .answerKey(UNIT, String.valueOf(first.line().number())),
                        Message.of("past.review.OTHER_UNIT", written, unit),
                        same.stream().map(it -> it.line().number()).toList(),
                        first.mapped().answers())
                .map(it -> it.withCode("OTHER_UNIT"));
    }

    private static String indicator(WorkbookRow row) {
        return NameNormaliser.of(row.text("indicator"));
    }
}
