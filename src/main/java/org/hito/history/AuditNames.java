package org.hito.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.HistoryEntry;
import org.hito.audit.PeopleNames;
import org.hito.audit.record.RecordLookup;
import org.hito.council.body.Bodies;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.RoundList;
import org.hito.identity.FirmNames;
import org.hito.initiative.Initiatives;
import org.hito.project.register.Projects;
import org.hito.workflow.task.TaskCaptions;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Resolves the ids in audit entries to the current names of people, initiatives, projects and bodies. */
@Component("auditNames")
public class AuditNames {

    /** The key of a requested URL. Only entries about reads and rejections have it, and only auditors read those. */
    static final String PATH = "path";

    /** The keys of the people whom a sentence names besides its author. */
    private static final Set<String> PEOPLE = Set.of("holder", "substitute", "person", "owner");

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern IDS = Pattern.compile(ID + "(, " + ID + ")*");
    private static final int SHOWN = 8;

    private final PeopleNames people;
    private final Initiatives initiatives;
    private final Projects projects;
    private final Bodies bodies;
    private final RoundList rounds;
    private final ItemTitles titles;
    private final ObjectProvider<FirmNames> firms;
    private final TaskCaptions tasks;
    private final RecordLookup records;
    private final MessageSource messages;

    AuditNames(
            PeopleNames people,
            Initiatives initiatives,
            Projects projects,
            Bodies bodies,
            RoundList rounds,
            ItemTitles titles,
            ObjectProvider<FirmNames> firms,
            TaskCaptions tasks,
            RecordLookup records,
            MessageSource messages) {
        this.people = people;
        this.initiatives = initiatives;
        this.projects = projects;
        this.bodies = bodies;
        this.rounds = rounds;
        this.titles = titles;
        this.firms = firms;
        this.tasks = tasks;
        this.records = records;
        this.messages = messages;
    }

    /** Returns the names of the ids that these entries' sentences mention. */
    Map<UUID, String> in(List<HistoryEntry> entries) {
        Map<UUID, String> names = new HashMap<>(inPaths(ids(entries, PATH::equals)));
        names.putAll(people(ids(entries, PEOPLE::contains)));
        return names;
    }

    /** Returns the name of an id in a URL, for auditors; empty if it has none. */
    public String ofThing(UUID id) {
        return inPaths(Set.of(id)).getOrDefault(id, "");
    }

    /** Resolves ids in URLs. Only auditors read URLs, and they may see every round and organisation. */
    Map<UUID, String> inPaths(Set<UUID> ids) {
        Map<UUID, String> names = new HashMap<>(all(ids));
        List<UUID> others = ids.stream().filter(it -> !names.containsKey(it)).toList();
        if (!others.isEmpty()) {
            records.titles(others).forEach((id, title) -> names.put(id, titles.say(title)));
            firms.forEach(it -> names.putAll(it.names(others)));
            rounds.all(others)
                    .forEach(it -> names.put(it.id(), titles.say(it.item().title())));
            tasks.named(others.stream().map(UUID::toString).toList(), titles::say)
                    .forEach((id, name) -> names.put(UUID.fromString(id), name));
        }
        return names;
    }

    /** Returns names by id; ids without a name are left out. */
    public Map<UUID, String> all(Set<UUID> ids) {
        if (ids.isEmpty()) {
            return Map.of();
        }
        Map<UUID, String> names = new HashMap<>(initiatives.names(ids));
        names.putAll(projects.names(ids));
        names.putAll(people(ids));
        names.putAll(bodies.names(ids));
        return names;
    }

    /** Returns the name of each stream's subject, or the stream's own name if the subject no longer exists. */
    Map<String, String> ofStreams(List<String> streams) {
        Map<UUID, String> names = all(streams.stream().flatMap(AuditNames::ids).collect(Collectors.toSet()));
        return streams.stream()
                .distinct()
                .collect(Collectors.toMap(
                        it -> it,
                        it -> ids(it).map(names::get)
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElse(it)));
    }

    /** The same for a page; streams without a subject get a translated label. */
    public Map<String, String> streamLabels(List<String> streams) {
        Map<String, String> names = ofStreams(streams);
        names.replaceAll((stream, name) -> String.valueOf(
                messages.getMessage("portfolio.audit.stream." + name, null, name, LocaleContextHolder.getLocale())));
        return names;
    }

    public String ofStream(String stream) {
        return streamLabels(List.of(stream)).getOrDefault(stream, stream);
    }

    /** Replaces the ids in a URL with names. An id without a name is shortened. */
    static String inPath(String path, Map<UUID, String> names) {
        return ID.matcher(path)
                .replaceAll(found -> Matcher.quoteReplacement(names.getOrDefault(
                        UUID.fromString(found.group()), found.group().substring(0, SHOWN) + "…")));
    }

    /** Whether a value consists only of ids. An id typed inside a text is not replaced. */
    static boolean isIds(String value) {
        return IDS.matcher(value).matches();
    }

    /** Replaces ids with names; ids without a name are unchanged. */
    static String withNames(String value, Map<UUID, String> names) {
        return isIds(value)
                ? ID.matcher(value)
                        .replaceAll(found -> Matcher.quoteReplacement(
                                names.getOrDefault(UUID.fromString(found.group()), found.group())))
                : value;
    }

    private static Set<UUID> ids(List<HistoryEntry> entries, Predicate<String> keys) {
        return entries.stream()
                .flatMap(it -> Objects.requireNonNullElse(it.data(), Map.<String, Object>of()).entrySet().stream())
                .filter(it -> keys.test(it.getKey()) && it.getValue() instanceof String)
                .flatMap(it -> ids(String.valueOf(it.getValue())))
                .collect(Collectors.toSet());
    }

    /** Returns the ids found in a text. */
    public static Stream<UUID> ids(String text) {
        return ID.matcher(text).results().map(MatchResult::group).map(UUID::fromString);
    }

    private Map<UUID, String> people(Set<UUID> ids) {
        return ids.isEmpty()
                ? Map.of()
                : people.names(ids).entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, it -> it.getValue().displayName()));
    }
}
