package org.hito.results.measurement;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.RegisterBatch;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.TaxId;
import org.hito.results.indicator.Indicator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Holds the lines of a spreadsheet against the indicators of an initiative and the firms of the register. */
@Component
class JudgeLines {

    private static final int LONGEST_SOURCE = 200;
    private static final BigDecimal LIMIT = BigDecimal.valueOf(1_000_000_000_000L);

    private final RecordMeasurement record;
    private final Measurements measurements;
    private final RegisterBatch register;
    private final CommunityCalendar calendar;

    JudgeLines(
            RecordMeasurement record, Measurements measurements, RegisterBatch register, CommunityCalendar calendar) {
        this.record = record;
        this.measurements = measurements;
        this.register = register;
        this.calendar = calendar;
    }

    /** Firms of the register by what lines call them. */
    private record Firms(Map<String, Organisation> numbered, List<Organisation> named) {

        Optional<Organisation> of(PastedLine line) {
            return digits(line.taxId())
                    .or(() -> digits(line.firm()))
                    .map(numbered::get)
                    .or(() -> named.stream()
                            .filter(it -> LineWords.key(it.name()).equals(LineWords.key(line.firm())))
                            .findFirst());
        }

        static Optional<String> digits(String typed) {
            return TaxId.read(typed).map(it -> it.taxId().digits());
        }
    }

    List<ReadLine> judge(List<PastedLine> lines, List<Indicator> known) {
        List<PastedLine> ofFirms = lines.stream().filter(PastedLine::ofFirm).toList();
        Firms firms = ofFirms.isEmpty()
                ? new Firms(Map.of(), List.of())
                : new Firms(
                        register.numbered(ofFirms.stream()
                                .flatMap(it -> Stream.of(Firms.digits(it.taxId()), Firms.digits(it.firm())))
                                .flatMap(Optional::stream)
                                .distinct()
                                .toList()),
                        register.named(ofFirms.stream()
                                .map(it -> LineWords.key(it.firm()))
                                .distinct()
                                .toList()));
        Map<UUID, List<Measurement>> before = known.isEmpty()
                ? Map.of()
                : measurements.ofInitiative(known.get(0).initiative());
        return lines.stream().map(it -> judge(it, known, firms, before)).toList();
    }

    private ReadLine judge(PastedLine line, List<Indicator> known, Firms firms, Map<UUID, List<Measurement>> before) {
        List<FieldError> wrong = new ArrayList<>();
        List<Indicator> meant = meant(line.indicator(), known);
        if (meant.size() != 1) {
            wrong.add(
                    meant.isEmpty()
                            ? new FieldError("indicator", "option", Map.of("kind", "measured"))
                            : new FieldError(
                                    "indicator", "option", Map.of("kind", "namesakes", "limit", whole(meant.get(0)))));
        }
        Organisation firm = firms.of(line).orElse(null);
        if (line.ofFirm() && (firm == null || firm.kind() != ActorKind.FIRM)) {
            wrong.add(new FieldError("firm", "option", Map.of("kind", "firm-unknown")));
        }
        LocalDate day = line.day().orElse(null);
        if (day == null) {
            wrong.add(new FieldError("day", "type", Map.of("kind", "date")));
        }
        BigDecimal value =
                line.value().filter(it -> it.abs().compareTo(LIMIT) <= 0).orElse(null);
        if (value == null) {
            wrong.add(new FieldError("value", "type", Map.of("kind", "number", "limit", PastedLine.DECIMALS)));
        }
        if (line.source().length() > LONGEST_SOURCE) {
            wrong.add(new FieldError(
                    "source",
                    "maxLength",
                    Map.of("limit", LONGEST_SOURCE, "actual", line.source().length())));
        }
        Indicator indicator = meant.size() == 1 ? meant.get(0) : null;
        if (!wrong.isEmpty() || indicator == null) {
            return new ReadLine(line.number(), line.indicator(), indicator, firm, null, null, wrong);
        }
        RecordMeasurementForm form = new RecordMeasurementForm(
                Objects.requireNonNull(day),
                Objects.requireNonNull(value),
                line.source().isEmpty() ? indicator.source() : line.source(),
                List.of(),
                null);
        return new ReadLine(
                line.number(),
                line.indicator(),
                indicator,
                firm,
                form,
                firm == null ? replaced(indicator, form, before.getOrDefault(indicator.id(), List.of())) : null,
                dated(form.day(), firm == null ? record.wrong(indicator, form) : ahead(form.day())));
    }

    private static @Nullable BigDecimal replaced(
            Indicator indicator, RecordMeasurementForm form, List<Measurement> before) {
        return before.stream()
                .filter(it ->
                        it.series() == indicator.running().number() && it.on().equals(form.day()))
                .map(Measurement::value)
                .findFirst()
                .orElse(null);
    }

    /** A line may have several days, one in the heading of each column: the one that is wrong is named. */
    private static List<FieldError> dated(LocalDate day, List<FieldError> errors) {
        return errors.stream()
                .map(it -> new FieldError(
                        it.field(),
                        it.code(),
                        Map.of(
                                "kind",
                                "measured-day",
                                "limit",
                                it.args().getOrDefault("limit", ""),
                                "actual",
                                day.toString())))
                .toList();
    }

    private List<FieldError> ahead(LocalDate day) {
        return calendar.ahead(day) ? List.of(FieldError.notAfter("day", calendar.today())) : List.of();
    }

    /** With its unit, by which those of one name are told apart. */
    static String whole(Indicator it) {
        return it.name() + " (" + it.unit() + ")";
    }

    /** Spelt alike; where nothing is, punctuation and accents are free too, and the unit may stand behind it. */
    private static List<Indicator> meant(String typed, List<Indicator> known) {
        List<Indicator> same = known.stream()
                .filter(it -> plain(it.name()).equals(plain(typed)))
                .toList();
        return same.isEmpty()
                ? known.stream()
                        .filter(it -> Stream.of(it.name(), whole(it))
                                .map(LineWords::key)
                                .anyMatch(LineWords.key(typed)::equals))
                        .toList()
                : same;
    }

    private static String plain(String words) {
        return words.strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    }
}
