package org.hito.onboarding.workbook;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Phase;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fictitious example initiative in the import template. Users often leave its rows in the file, so they are recognised
 * as not being real data.
 */
@Component
class InitiativeImportExample {

    private static final String FILE = "arrival/example.json";

    /** Rows of the template that earlier releases handed out. */
    private static final String EARLIER = "arrival/earlier-example.json";

    private static final String INVENTED = "ejemplo";
    private static final int MONTHS_A_PHASE = 3;

    private final CommunityCalendar calendar;
    private final ObjectNode exampleData;
    private final ObjectNode earlier;
    private final Set<String> invented = new HashSet<>();

    InitiativeImportExample(CommunityCalendar calendar, JsonMapper json) {
        this.calendar = calendar;
        this.exampleData = load(json, FILE);
        this.earlier = load(json, EARLIER);
        gather(exampleData);
        gather(earlier);
    }

    private static ObjectNode load(JsonMapper json, String resource) {
        try (InputStream file = new ClassPathResource(resource).getInputStream()) {
            return (ObjectNode) json.readTree(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void gather(JsonNode from) {
        if (from.isString() && from.stringValue().toLowerCase(Locale.ROOT).contains(INVENTED)) {
            invented.add(from.stringValue());
        }
        from.valueStream().forEach(this::gather);
    }

    /** The example with its open milestones dated in the future. */
    ObjectNode today() {
        ObjectNode example = exampleData.deepCopy();
        LocalDate day = calendar.today();
        for (Phase phase : List.of(Phase.STRUCTURING, Phase.IMPLEMENTATION)) {
            day = day.plusMonths(MONTHS_A_PHASE);
            example.put("planned" + phase.milestone(), day.toString());
        }
        return example;
    }

    /** Whether the user is trying out the template with its example initiative. */
    boolean isTried(List<String> cells) {
        return cells.stream().anyMatch(exampleData.path("name").stringValue()::equals);
    }

    /** Whether a cell contains a name that exists only in the example. */
    boolean invented(String cell) {
        return invented.contains(cell);
    }

    /** Whether a row is an unchanged row of the example. */
    boolean untouched(SheetPart part, List<CellAnswer> row) {
        Map<String, List<String>> answers = row.stream()
                .filter(CellAnswer::filled)
                .collect(Collectors.toMap(it -> it.source().field().key(), CellAnswer::values));
        return Stream.of(exampleData, earlier)
                .flatMap(it -> it.path(part.list()).valueStream())
                .anyMatch(it -> answers.equals(parameters(it)));
    }

    private static Map<String, List<String>> parameters(JsonNode row) {
        return row.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, it -> List.of(it.getValue().asString(""))));
    }
}
