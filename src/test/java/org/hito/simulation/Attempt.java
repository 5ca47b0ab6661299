package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.text;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.journey.SchemaFiller;
import org.hito.testing.Pdfs;
import org.jspecify.annotations.Nullable;
import org.springframework.mock.web.MockMultipartFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** One try of an {@link Operation}. It chooses each subject, and the person, when that is first needed. */
final class Attempt {

    private static final Pattern SHARED_FORM = Pattern.compile("(.*/(?:tasks|steps)/[^/]+)/(?:complete|draft)");
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)(/[^}]*)?}");
    private static final List<String> PARENT_IDS = List.of("/%s/id", "/%s", "/item/%s");
    private static final List<String> NAMES = List.of("/name", "/item/title", "/title", "/purpose", "/subject");

    static final Operation UPLOAD = Operation.post("/documents?initiative={initiative}")
            .with(it -> new MockMultipartFile("file", "soporte.pdf", null, Pdfs.blank()));

    final Chamber chamber;

    private final Map<String, JsonNode> subjects = new LinkedHashMap<>();
    private final Map<String, String> ids = new HashMap<>();
    private Operation operation;
    private @Nullable String person;
    private JsonNode form = MissingNode.getInstance();
    private String scope = "";

    Attempt(Chamber chamber, Operation operation) {
        this.chamber = chamber;
        this.operation = operation;
    }

    /** Chooses the route's subjects. Empty if there is no occasion for the operation. */
    Optional<String> path() {
        try {
            return operation.condition.test(this)
                    ? Optional.of(fill(operation.route.substring(operation.route.indexOf(' ') + 1)))
                    : Optional.empty();
        } catch (NoCandidate none) {
            return Optional.empty();
        }
    }

    /** Empty if there is no occasion for the operation, or nobody who would try it. */
    Optional<Reply> tryToRun() {
        try {
            return Optional.of(run());
        } catch (NoCandidate none) {
            return Optional.empty();
        }
    }

    /** Returns the response to the last call of the operation's chain. */
    Reply run() {
        String path = path().orElseThrow(NoCandidate::new);
        boolean offered = !operation.offer.isEmpty() && isOffered();
        Object input = operation.input.apply(this);
        Reply reply = chamber.client.write(call(path, input));
        if (reply.replacedTheTask()) {
            return reply;
        }
        assertThat(offered && List.of(403, 404, 409).contains(reply.status()))
                .as("Hito offered '%s' and then refused it", operation.offer)
                .isFalse();
        assertThat(reply.status() != 409 || operation.acceptsConflict.test(reply))
                .as("Hito has a valid reason for %s", reply.summary())
                .isTrue();
        if (List.of(403, 409).contains(reply.status()) && asksOnlyForReasons(input)) {
            checkNotOffered(path);
        }
        if (!reply.succeeded() || operation.next == null) {
            return reply;
        }
        subjects.put("last", reply.body());
        operation = operation.next;
        return run();
    }

    /** Prepares the operation's call for a race. Of a chain it prepares any one, after sending those before it. */
    Call prepare() {
        String path = path().orElseThrow(NoCandidate::new);
        Object input = operation.input.apply(this);
        Call call = call(path, input);
        if (operation.next == null || chamber.chance(50)) {
            return call;
        }
        Reply reply = chamber.client.write(call);
        if (!reply.succeeded()) {
            throw new NoCandidate();
        }
        subjects.put("last", reply.body());
        operation = operation.next;
        return prepare();
    }

    /** People read a shared draft before they write over it. */
    private Call call(String path, @Nullable Object input) {
        Matcher write = SHARED_FORM.matcher(path);
        String etag = write.matches()
                ? chamber.client.get(person(), write.group(1) + "/form").etag()
                : null;
        return new Call(person(), operation.route, path, input, names(), etag);
    }

    /** Chooses no record of another initiative. */
    Attempt within(JsonNode initiative) {
        scope = text(initiative, "/id");
        return on("initiative", initiative);
    }

    /** Takes the records of another attempt. Returns false if the route names none of them besides the initiative. */
    boolean shareRecordsOf(Attempt other) {
        List<String> shared = other.subjects.keySet().stream()
                .filter(it -> Subject.exists(it) && !it.equals("initiative") && operation.route.contains("{" + it))
                .toList();
        shared.forEach(it -> on(it, other.subjects.get(it)));
        return !shared.isEmpty();
    }

    /** Whether the operation would choose the initiative that {@link #within} has given it. */
    boolean suitsInitiative() {
        return operation.filters.getOrDefault("initiative", it -> true).test(subject("initiative"));
    }

    Operation operation() {
        return operation;
    }

    private boolean isInScope(JsonNode candidate) {
        return scope.isEmpty()
                || PARENT_IDS.stream()
                        .map(it -> candidate.at(it.formatted("initiative")))
                        .filter(JsonNode::isString)
                        .allMatch(it -> it.asString().equals(scope));
    }

    /** The record that a successful attempt has created. */
    Optional<Chamber.Entered> entered(String type, Reply reply) {
        JsonNode record = reply.body();
        if (type.equals("import") && !record.hasNonNull("import")) {
            // A file without new rows creates nothing.
            return Optional.empty();
        }
        if (type.equals("movement")) {
            // Some routes answer with the contribution, and not with its new entry.
            record = Collections.max(
                    chamber.all("/movements"), Comparator.comparing(it -> Instant.parse(text(it, "/recordedAt"))));
        }
        return Optional.of(
                new Chamber.Entered(type, text(record, type.equals("import") ? "/import" : "/id"), person(), form));
    }

    Attempt on(String name, JsonNode subject) {
        subjects.put(name, subject);
        return this;
    }

    Attempt by(String username) {
        person = username;
        return this;
    }

    /** Gives a variable of the route a value that is no {@link Subject}. */
    Attempt variable(String name, String value) {
        ids.put(name, value);
        return this;
    }

    String person() {
        if (!operation.person.isEmpty()) {
            return chamber.pick(Stream.of(fill(operation.person))
                    .filter(it -> !it.isEmpty())
                    .toList());
        }
        if (person == null) {
            person = chamber.pick((chamber.mistake(6) ? Who.ANYBODY : operation.who).of(this));
        }
        return person;
    }

    JsonNode subject(String name) {
        if (!subjects.containsKey(name)) {
            subjects.put(name, parent(name).orElseGet(() -> choose(name)));
        }
        return subjects.get(name);
    }

    String id(String name) {
        return ids.containsKey(name)
                ? ids.get(name)
                : text(subject(name), Subject.named(name).id());
    }

    /** Replaces the variables, such as {@code {round}} or {@code {contribution/organisation/id}}. */
    String fill(String template) {
        return VARIABLE.matcher(template)
                .replaceAll(it -> Matcher.quoteReplacement(
                        it.group(2) == null ? id(it.group(1)) : text(subject(it.group(1)), it.group(2))));
    }

    /** The pages of the subjects that were chosen. */
    List<String> pages() {
        return List.copyOf(subjects.keySet()).stream()
                .filter(Subject::exists)
                .map(it -> Subject.named(it).resource())
                .filter(it -> !it.isEmpty())
                .map(this::fill)
                .toList();
    }

    String grounds() {
        return chamber.unique("Así se acordó en la reunión");
    }

    /** The reasons of a vote or an objection, which say whose they are. */
    String wordsOf(String username) {
        return OwnWordsInvariant.wordsOf(chamber, username);
    }

    /** Fills in the form at this route. */
    ObjectNode answers(String route, Map<String, ?> fixed) {
        String path = fill(route);
        return answers(chamber.client.get(person(), path).body(), fixed);
    }

    ObjectNode answers(JsonNode schemaAndData, Map<String, ?> fixed) {
        form = schemaAndData;
        ObjectNode data = new SchemaFiller(
                        this::upload, new Answers(chamber, text(form, "/schema/id"), fixed), chamber.clock)
                .fill(form);
        connectComponents(data);
        return data;
    }

    /** A connection of the cluster's map must name its components. */
    private static void connectComponents(ObjectNode data) {
        List<String> names = data.path("components").findValuesAsString("name");
        for (JsonNode link : data.path("links")) {
            for (String end : List.of("from", "to")) {
                if (!names.isEmpty() && !names.contains(link.path(end).asString(""))) {
                    link.asObject().put(end, names.get(0));
                }
            }
        }
    }

    private String upload() {
        return text(
                new Attempt(chamber, UPLOAD)
                        .by(person())
                        .on("initiative", subject("initiative"))
                        .run()
                        .body(),
                "/id");
    }

    /** With other input, a refusal may depend on what was typed. */
    private static boolean asksOnlyForReasons(@Nullable Object input) {
        return input instanceof Map<?, ?> fields && fields.keySet().equals(Set.of("grounds"));
    }

    private void checkNotOffered(String command) {
        String parent = command.substring(0, command.lastIndexOf('/'));
        Stream.concat(
                        Stream.of(parent).filter(it -> it.startsWith("/records/")),
                        pages().stream().filter(it -> command.startsWith(it + "/")))
                .forEach(it -> new PageInvariant(chamber).checkNotOffered(person(), it, command));
    }

    private boolean isOffered() {
        String first = VARIABLE.matcher(operation.route)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        String path = fill(Subject.named(first).resource());
        return chamber.client
                .get(person(), path)
                .body()
                .path("may")
                .valueStream()
                .anyMatch(Chamber.is("", operation.offer));
    }

    /** A round, for example, determines its body and its initiative. */
    private Optional<JsonNode> parent(String name) {
        if (!name.equals("initiative") && !name.equals("body")) {
            return Optional.empty();
        }
        return subjects.values().stream()
                .flatMap(child -> PARENT_IDS.stream().map(it -> child.at(it.formatted(name))))
                .filter(JsonNode::isString)
                .flatMap(id ->
                        candidates(name).stream().filter(it -> it.path("id").equals(id)))
                .findFirst();
    }

    private JsonNode choose(String name) {
        Predicate<JsonNode> filter =
                operation.filters.getOrDefault(name, it -> !text(it, "/status").equals("CLOSED"));
        List<JsonNode> candidates =
                candidates(name).stream().filter(this::isInScope).toList();
        return chamber.pick(
                chamber.mistake(8)
                        ? candidates
                        : candidates.stream().filter(filter).toList());
    }

    private List<JsonNode> candidates(String name) {
        Subject subject = Subject.named(name);
        JsonNode list = subject.list().startsWith("/")
                ? chamber.client
                        .get(Subject.isHiddenFromAuditor(name) ? person() : Chamber.AUDITOR, fill(subject.list()))
                        .body()
                : subject(subject.list());
        JsonNode items = list.at(subject.items());
        return items.isArray() ? chamber.client.ordered(items) : List.of();
    }

    private String names() {
        return subjects.values().stream()
                .flatMap(subject -> NAMES.stream()
                        .map(subject::at)
                        .filter(JsonNode::isString)
                        .limit(1))
                .map(JsonNode::asString)
                .collect(Collectors.joining(", "));
    }
}
