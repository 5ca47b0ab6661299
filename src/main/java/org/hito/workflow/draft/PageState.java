package org.hito.workflow.draft;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.form.SourceValues;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;

/**
 * What an open page carries in hidden fields, so that Hito can tell its user's changes from the values that it only loaded.
 *
 * @param id identifies the page for as long as it is open
 * @param revision set by the page's script at each change, so that a delayed request cannot undo a later one
 * @param base the answers as the page loaded or last saved them
 * @param choices by the id of the conflict
 * @param origins the ids of the carried rows that the page loaded, which no stored draft may know
 */
public record PageState(
        String id, long revision, FormVersion base, Map<String, Conflict.Choice> choices, Set<String> origins) {

    static final String BASE = "_base";
    static final String ID = "_page";
    static final String REVISION = "_revision";
    static final String ORIGINS = "_origins";
    static final String CHOICE = "_choice.";

    private static final Pattern VALID_ID = Pattern.compile("[\\w-]{1,40}");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    /** A new page that shows this draft. */
    public static PageState opening(Draft draft) {
        Set<String> origins = draft.sources().seen().lists().values().stream()
                .flatMap(List::stream)
                .filter(it -> it.state() == SourceValues.State.FOLLOWING)
                .map(SourceValues.Origin::row)
                .collect(Collectors.toCollection(TreeSet::new));
        return new PageState(UUID.randomUUID().toString(), 0, draft.version(), Map.of(), origins);
    }

    /** Empty if the request does not come from a page with a draft. */
    public static Optional<PageState> of(MultiValueMap<String, String> params) {
        String id = Objects.requireNonNullElse(params.getFirst(ID), "");
        String revision = Objects.requireNonNullElse(params.getFirst(REVISION), "");
        return FormVersion.parse(params.getFirst(BASE))
                .filter(it -> VALID_ID.matcher(id).matches())
                .map(base -> new PageState(
                        id,
                        NUMBER.matcher(revision).matches() ? Long.parseLong(revision) : 0,
                        base,
                        choices(params),
                        origins(params)));
    }

    private static Set<String> origins(MultiValueMap<String, String> params) {
        return new TreeSet<>(
                List.of(Objects.toString(params.getFirst(ORIGINS), "").split(" ")));
    }

    private static Map<String, Conflict.Choice> choices(MultiValueMap<String, String> params) {
        Map<String, Conflict.Choice> choices = new HashMap<>();
        params.keySet().stream()
                .filter(it -> it.startsWith(CHOICE))
                .forEach(name -> Stream.of(Conflict.Choice.values())
                        .filter(it -> it.name().equals(params.getFirst(name)))
                        .forEach(it -> choices.put(name.substring(CHOICE.length()), it)));
        return choices;
    }

    /** The state of a page that nobody will send again, such as a comparison with a stored record. */
    public static PageState once(FormVersion base) {
        return new PageState("", 0, base, Map.of(), Set.of());
    }

    /** The state of an uploaded file, which is then named as the author of its values. */
    public static PageState ofFile(UUID upload, String name, FormVersion base, Set<String> origins) {
        return new PageState(Author.pageOfFile(upload, name), 0, base, Map.of(), origins);
    }

    PageState withoutChoices() {
        return new PageState(id, revision, base, Map.of(), origins);
    }

    /** What the page's user has chosen. */
    SourceMerge.Decision decision(SourceChange question) {
        Conflict.Choice choice = choices.get(question.id());
        if (choice == null) {
            return SourceMerge.Decision.OPEN;
        }
        return choice == Conflict.Choice.OTHER ? SourceMerge.Decision.FOLLOW : SourceMerge.Decision.KEEP;
    }

    Author author(@Nullable UUID person) {
        return new Author(person, id, revision);
    }
}
