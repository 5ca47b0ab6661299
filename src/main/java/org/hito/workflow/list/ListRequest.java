package org.hito.workflow.list;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.HtmlFormDecoder;
import org.hito.form.RowRule;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.workflow.paste.PastedRows;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;
import org.springframework.web.multipart.MultipartFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** What a page's request asks of one of its lists. The names are those of {@code templates/form/list-additions.html}. */
record ListRequest(
        FormField list,
        MultiValueMap<String, String> params,
        @Nullable MultipartFile file) {

    /** The parameter with the name of the cell or the box into which the user pasted. */
    private static final String CELL = "_cell";

    /** The parameter with the text that was pasted into that cell. */
    private static final String CLIPBOARD = "_clipboard";

    static final String BOX = "_pasted.";

    private static final Pattern CELL_NAME = Pattern.compile(".*\\[(\\d{1,3})]\\.(\\w+)");
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    boolean pressed(String button) {
        return (button + ":" + list.path()).equals(params.getFirst(HtmlFormDecoder.ACTION));
    }

    boolean carries() {
        return !carriedIds().isEmpty() || pressed("carry");
    }

    boolean pastes() {
        return file != null || !text().isBlank() || pressed("import") || pressed("reread");
    }

    /** Whether the pressed button does something else to a list or a field, and must not add rows on the way. */
    boolean isForAnotherControl() {
        return action().contains(":")
                && Stream.of("import", "carry", "reread", "undo", "settle").noneMatch(this::pressed);
    }

    private String action() {
        return Objects.toString(params.getFirst(HtmlFormDecoder.ACTION), "");
    }

    /** The text that stays in the paste box after this list's request, because the request is about another text. */
    String unusedText() {
        String box = joined(BOX);
        if (pressed("reread") || pressed("undo")) {
            return lines(box).equals(lines(joined("_text."))) ? "" : box;
        }
        return pastesIntoCell() ? box : "";
    }

    private static List<String> lines(String text) {
        return text.strip().lines().toList();
    }

    private boolean pastesIntoCell() {
        return params.containsKey(CLIPBOARD)
                && (!cell().isEmpty() || (BOX + list.path()).equals(params.getFirst(CELL)));
    }

    /** Whether the user has said what an unknown choice means. */
    boolean settles() {
        return params.entrySet().stream()
                .filter(it -> it.getKey().startsWith("_meant." + list.path() + "."))
                .anyMatch(it -> !String.join("", it.getValue()).isEmpty());
    }

    Set<String> carriedIds() {
        return chosen("_carry.", "_carried.");
    }

    Set<String> ticked() {
        return chosen("_tick.", "_ticked.");
    }

    String text() {
        if (pressed("reread")) {
            return joined("_text.");
        }
        return pastesIntoCell() ? Objects.toString(params.getFirst(CLIPBOARD), "") : joined(BOX);
    }

    /** The id of the file that the user wants to have read again, or empty. */
    String upload() {
        return pressed("reread") ? joined("_upload.") : "";
    }

    private String joined(String prefix) {
        return String.join("", all(prefix));
    }

    String cell() {
        List<String> names = pressed("reread") ? all("_anchor.") : params.getOrDefault(CELL, List.of());
        return names.stream()
                .filter(it -> it.startsWith(list.path() + "["))
                .findFirst()
                .orElse("");
    }

    PastedRows.@Nullable Anchor anchor() {
        Matcher name = CELL_NAME.matcher(cell());
        return name.matches() ? new PastedRows.Anchor(Integer.parseInt(name.group(1)), name.group(2)) : null;
    }

    /** The page shows the columns and questions of one sheet and heading row. They do not apply to another. */
    PastedRows.Reading reading() {
        if (!pressed("reread")) {
            return PastedRows.Reading.AUTOMATIC;
        }
        Answers answers = answers();
        boolean replaces = !all("_replace.").isEmpty();
        if (isChanged(answers, Answers.SHEET, "_readSheet.")) {
            return new PastedRows.Reading(List.of(), replaces, answers.only(Answers.SHEET::equals));
        }
        List<String> keys = all("_column.");
        boolean outdated = isChanged(answers, Answers.HEADING_ROW, "_readHeadingRow.")
                && String.join(",", keys).equals(joined("_readColumns."));
        return new PastedRows.Reading(outdated ? List.of() : keys, replaces, answers);
    }

    private boolean isChanged(Answers answers, String key, String shown) {
        return !Objects.toString(answers.get(key), "").equals(joined(shown));
    }

    private Answers answers() {
        String prefix = "_answer." + list.path() + ".";
        return new Answers(params.keySet().stream()
                .filter(it -> it.startsWith(prefix))
                .collect(Collectors.toMap(
                        it -> it.substring(prefix.length()), it -> Objects.toString(params.getFirst(it), ""))));
    }

    /** The rows before the last addition, if the user wants to undo it or to have it read again. */
    Optional<ArrayNode> earlierRows() {
        if (!pressed("undo") && !pressed("reread")) {
            return Optional.empty();
        }
        try {
            JsonNode rows = JSON.readTree(joined("_before."));
            if (rows instanceof ArrayNode array && rows.size() <= RowRule.MAX_ROWS + 1) {
                return Optional.of(array);
            }
        } catch (JacksonException damaged) {
            throw new BadInput("problem.list-undo");
        }
        throw new BadInput("problem.list-undo");
    }

    /** Reading a paste again starts from the earlier rows, so it repeats the choices that were sent with the paste. */
    private Set<String> chosen(String now, String withPaste) {
        Set<String> chosen = new HashSet<>(all(now));
        if (pressed("reread")) {
            chosen.addAll(all(withPaste));
        }
        return chosen;
    }

    private List<String> all(String prefix) {
        return params.getOrDefault(prefix + list.path(), List.of());
    }
}
