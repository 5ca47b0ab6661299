package org.hito.simulation;

import static org.hito.simulation.Chamber.text;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.journey.SchemaFiller;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** How invented people answer a form: mostly plausibly and favourably, and sometimes not. */
record Answers(Chamber chamber, String form, Map<String, ?> fixed) implements SchemaFiller.Choices {

    static final List<String> FIRMS = List.of(
            "Tejidos Guayacán S.A.S.", "Maderas del Ceibo Ltda.", "Empaques Tucán S.A.", "Frutas La Cascada S.A.S.");
    static final List<String> FUNDERS = List.of("Gobernación de Valdivieso", "Fundación Piedra Alta");

    private static final Set<String> AMOUNTS = Set.of(
            "amount",
            "cost",
            "money",
            "price",
            "screeningCost",
            "formulationCost",
            "executionEstimate",
            "closingEstimate",
            "closingAmount");
    private static final Set<String> EXPENSE_FORMS =
            Set.of("record-spending", "spend-contribution", "record-initiative-expense", "record-payment");
    private static final Set<String> FUTURE_DAYS =
            Set.of("due", "dueOn", "end", "until", "by", "payBy", "followUpDue", "askOn", "decisionDue");
    private static final Set<String> FIRM_LISTS = Set.of("actors", "beneficiaries", "partners");

    /** Other choices are changed less often, because a form has many. */
    private static final Set<String> VERDICTS =
            Set.of("decision", "verdict", "opinion", "status", "activityValidated", "reopen", "reviewDecision");

    @Override
    public @Nullable JsonNode of(JsonNode field, JsonNode initial, String list, int row) {
        String key = text(field, "/key");
        Object answer = fixed.containsKey(key)
                ? fixed.get(key)
                : switch (text(field, "/type")) {
                    case "number" ->
                        isSmallProposal() && key.equals("amount") && initial.isNumber()
                                ? changedAmount(initial)
                                : number(key, initial);
                    case "datetime" -> day(key, initial);
                    case "textfield", "textarea" ->
                        isLeftBlank(field, initial)
                                ? chamber.unique("Lo que faltaba decir")
                                : words(key, initial, list, row);
                    case "checkbox" -> key.equals("approve") ? Boolean.valueOf(chamber.chance(50)) : ticked(list);
                    case "select", "radio" -> option(field, initial, list, row);
                    case "checklist", "taglist" -> options(field);
                    case "filepicker" ->
                        field.at("/validate/required").asBoolean(false) || chamber.chance(5) ? null : List.of();
                    default -> null;
                };
        return answer == null ? null : JsonMapper.shared().valueToTree(answer);
    }

    /** A chamber's own forms decide on branches and loops, so every answer is right. */
    private boolean isOwnForm() {
        return form.startsWith("own");
    }

    private boolean isSmallProposal() {
        return form.equals("propose-small-project");
    }

    /** A small project often grows, and sometimes beyond the limit. */
    private long changedAmount(JsonNode initial) {
        return initial.asLong() + (chamber.mistake(70) ? 5_000_000L * chamber.between(1, 8) : 0);
    }

    private @Nullable Object number(String key, JsonNode initial) {
        if (isOwnForm()) {
            return chamber.between(0, 10);
        }
        if (key.equals("progress")) {
            return chamber.mistake(30) ? 50 : 100;
        }
        if (!AMOUNTS.contains(key) || (initial.isNumber() && !chamber.mistake(20))) {
            return null;
        }
        long unit = EXPENSE_FORMS.contains(form) ? 50_001 : 1_000_000;
        return unit * chamber.between(1, 15) * (chamber.mistake(5) ? 10 : 1);
    }

    private @Nullable String day(String key, JsonNode initial) {
        if (chamber.mistake(key.equals("day") || key.equals("spentOn") ? 25 : 2)) {
            return chamber.day(-chamber.between(1, 400));
        }
        if (key.equals("until")
                && chamber.isCareful()
                && initial.isString()
                && initial.asString().compareTo(chamber.day(0)) < 0) {
            // A carried pledge may have expired, and its row cannot end before it begins.
            return chamber.day(120);
        }
        if (key.startsWith("plannedM")) {
            return chamber.day(90 * Integer.parseInt(key.substring("plannedM".length())));
        }
        return (FUTURE_DAYS.contains(key) || (isSmallProposal() && key.equals("endsOn"))) && !initial.isString()
                ? chamber.day(chamber.between(5, 120))
                : null;
    }

    /** An import may leave a text empty that a later form requires. */
    private static boolean isLeftBlank(JsonNode field, JsonNode initial) {
        return initial.isString()
                && initial.asString().isEmpty()
                && field.at("/validate/required").asBoolean(false);
    }

    private @Nullable String words(String key, JsonNode initial, String list, int row) {
        if (list.equals("contributions") && chamber.isCareful()) {
            // A project needs a firm's contribution, and its last one may have been withdrawn, or merged into a public
            // body.
            return chamber.unique(key.equals("contributor") ? "Aliados del Norte" : "Contrapartida");
        }
        if (list.equals("advisorySeats") && key.equals("holder") && chamber.isCareful()) {
            // An earlier draft may name one person for several seats.
            return "";
        }
        if (list.equals("advisorySeats") && key.equals("firm")) {
            // A firm that was named earlier may have left the cluster.
            return chamber.isCareful() ? "" : row == 0 && chamber.chance(50) ? FIRMS.get(0) : null;
        }
        if (initial.isString()) {
            String written = initial.asString();
            return written.contains(DraftInvariant.MARK)
                    ? written.replace(DraftInvariant.MARK, "Texto definitivo")
                    : null;
        }
        return switch (key) {
            case "contributor" ->
                chamber.pick(
                        list.equals("contributions") || list.equals("payers") || chamber.chance(30) ? FIRMS : FUNDERS);
            case "waitsFor" -> "";
            case "payee" -> chamber.mistake(5) ? chamber.pick(FIRMS) : "Litografía Central";
            case "name", "firm", "actor" -> name(list, row);
            case "grounds", "purpose", "subject", "title", "followUp" ->
                chamber.unique("Lo que se conversó en la visita");
            default -> null;
        };
    }

    private String name(String list, int row) {
        if (FIRM_LISTS.contains(list) || list.equals("commitments")) {
            return row < FIRMS.size() ? FIRMS.get(row) : "Empresa asesora " + row;
        }
        return chamber.unique(chamber.oneOf("Ruta del cacao", "Taller de empaques", "Feria del sur", "Red de calidad"));
    }

    private @Nullable Boolean ticked(String list) {
        if (isOwnForm()) {
            return chamber.chance(50);
        }
        if (chamber.mistake(3)) {
            return false;
        }
        return list.isEmpty() ? true : null;
    }

    private @Nullable String option(JsonNode field, JsonNode initial, String list, int row) {
        List<String> values = values(field);
        if (values.isEmpty()) {
            return null;
        }
        String key = text(field, "/key");
        boolean records = !values.get(0).matches("[A-Z_0-9]+") || key.equals("project");
        if (isOwnForm() || chamber.mistake(VERDICTS.contains(key) ? 25 : records && list.isEmpty() ? 100 : 3)) {
            return chamber.pick(values);
        }
        if (records && !list.isEmpty() && !initial.isString()) {
            return values.get(row % values.size());
        }
        boolean keep = initial.isString() && !(chamber.isCareful() && isAssessment(key, list));
        return keep ? null : values.get(0);
    }

    /** Whether a careful person revises an earlier answer, because it may be why the work came back. */
    private boolean isAssessment(String key, String list) {
        return list.isEmpty() || list.equals("contributions") || (list.equals("deliverables") && key.equals("status"));
    }

    private @Nullable List<String> options(JsonNode field) {
        List<String> values = values(field);
        if (values.isEmpty() || !chamber.mistake(30)) {
            return null;
        }
        return Stream.generate(() -> chamber.pick(values)).limit(2).distinct().toList();
    }

    private static List<String> values(JsonNode field) {
        return field.path("values").valueStream().map(it -> text(it, "/value")).toList();
    }
}
