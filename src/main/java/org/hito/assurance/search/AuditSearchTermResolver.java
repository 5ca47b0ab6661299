package org.hito.assurance.search;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.HistorySearch.Term;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.history.FormLabels;
import org.hito.identity.People;
import org.hito.identity.account.PeopleDirectory;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.i18n.SearchableMessageSource;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.text.SearchPatterns;
import org.hito.project.register.ProjectList;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.TaskCaptions;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Resolves a search term to the ids, events and constants that it may refer to. The audit log stores people, records and
 * steps by id, and displays their names in the user's language.
 */
@Component
class AuditSearchTermResolver {

    private static final String SENTENCE = "trail.";
    private static final String STEP = "task.";

    /** The system as the acting user: its message key, and its value in the index. */
    private static final String THE_SYSTEM = "audit.process";

    private static final String NOBODY = "";
    private static final Pattern CONSTANT = Pattern.compile("(?:[A-Z]\\w*|status)\\.([A-Z][A-Z_]+)");

    private static final Pattern REFUSED = Pattern.compile(
            "^(place\\.(?:part\\.)?|problem\\.title\\.|problem\\.|form\\.error\\.\\w+\\.)([a-z0-9.-]+)$");

    /** The characters that may follow the part of a URL that a description names, as in a request to create a record. */
    private static final List<String> BEHIND_PLACE = List.of("\"", "/", "?", ".");

    /** These suffixes name variants of the description of one event. */
    private static final Pattern FORM_OF_SENTENCE =
            Pattern.compile("\\.(brief|secret|in-form|to-session|met|not-met)$");

    private final SearchableMessageSource texts;
    private final Models models;
    private final FormLabels forms;
    private final PeopleDirectory people;
    private final People accounts;
    private final InitiativeList initiatives;
    private final ProjectList projects;
    private final Bodies bodies;
    private final TaskCaptions tasks;
    private final VotedMatters matters;
    private final CommunityProfile community;

    AuditSearchTermResolver(
            SearchableMessageSource texts,
            Models models,
            FormLabels forms,
            PeopleDirectory people,
            People accounts,
            InitiativeList initiatives,
            ProjectList projects,
            Bodies bodies,
            TaskCaptions tasks,
            VotedMatters matters,
            CommunityProfile community) {
        this.texts = texts;
        this.models = models;
        this.forms = forms;
        this.people = people;
        this.accounts = accounts;
        this.initiatives = initiatives;
        this.projects = projects;
        this.bodies = bodies;
        this.tasks = tasks;
        this.matters = matters;
        this.community = community;
    }

    List<AuditSearchTextParser.Part> parts(String typed) {
        return AuditSearchTextParser.parts(typed, LocaleContextHolder.getLocale(), community.zone());
    }

    /**
     * Matches entries that have this id in their data, belong to its stream, or belong to a vote by it or on it. A person's
     * own actions do not count as being about them. Empty if it has too many votes to list.
     */
    Optional<Term> about(UUID thing) {
        if (accounts.find(thing).isPresent()) {
            return Optional.of(new Term(List.of("%" + thing + "%"), Set.of(), Set.of()));
        }
        return matters.idsIfFew(thing).map(it -> new Term(List.of(), Set.of(), it));
    }

    /**
     * Matches the entries whose descriptions most likely contain these terms although their data do not: events whose
     * message has most of the terms, and steps, which do not store their subject.
     */
    Term likeliest(List<Term> terms) {
        Map<String, Long> had = terms.stream()
                .flatMap(it -> it.events().stream())
                .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
        long most = had.values().stream().mapToLong(it -> it).max().orElse(0);
        return new Term(
                List.of(),
                Stream.concat(
                                had.entrySet().stream()
                                        .filter(it -> it.getValue() == most)
                                        .map(Map.Entry::getKey),
                                texts.keySuffixes(SENTENCE + STEP).stream().map(it -> STEP + it))
                        .collect(Collectors.toSet()),
                Set.of());
    }

    Term word(AuditSearchTextParser.Part part) {
        String word = part.plain();
        if (part.amount() != null) {
            return new Term(List.of(), part.amount(), Set.of(), Set.of(), List.of());
        }
        Locale locale = LocaleContextHolder.getLocale();
        Set<String> keys = texts.keysContaining(word, locale);
        return new Term(
                Stream.concat(
                                Stream.concat(Stream.of(word), part.kept().stream())
                                        .flatMap(it -> Stream.of(SearchPatterns.patterns(it))),
                                Stream.of(
                                                Stream.of(
                                                                constants(keys),
                                                                steps(word, locale),
                                                                forms.idsMatching(word).stream()
                                                                        .map(AuditSearchTermResolver::escaped))
                                                        .flatMap(it -> it)
                                                        .map(it -> "%\"" + it + "\"%"),
                                                refused(keys),
                                                matters.titled(word, locale).stream())
                                        .flatMap(it -> it))
                        .toList(),
                Stream.concat(
                                keys.stream()
                                        .filter(it -> it.startsWith(SENTENCE))
                                        .map(it -> FORM_OF_SENTENCE
                                                .matcher(it.substring(SENTENCE.length()))
                                                .replaceFirst("")),
                                keys.contains(THE_SYSTEM) ? Stream.of(NOBODY) : Stream.empty())
                        .collect(Collectors.toSet()),
                matchingIds(word, locale));
    }

    /** Enum constants are stored by name but displayed by their label. */
    private static Stream<String> constants(Set<String> keys) {
        return keys.stream()
                .flatMap(it -> CONSTANT.matcher(it).results())
                .map((MatchResult it) -> escaped(it.group(1)));
    }

    /** A rejection is stored with its URL, and its reason as a message key. */
    private static Stream<String> refused(Set<String> keys) {
        return keys.stream()
                .flatMap(it -> REFUSED.matcher(it).results())
                .flatMap(it -> it.group(1).startsWith("place.")
                        ? BEHIND_PLACE.stream().map(end -> "%/" + escaped(it.group(2)) + end + "%")
                        : Stream.of("%\"" + (it.group(1).equals("problem.title.") ? "" : escaped(it.group(1)))
                                + escaped(it.group(2)) + "\"%"));
    }

    private Stream<String> steps(String word, Locale locale) {
        return models.processes().stream()
                .flatMap(it -> models.steps(it, locale).stream())
                .filter(it -> SearchPatterns.plain(it.name()).contains(word))
                .map(it -> escaped(it.id()));
    }

    private static String escaped(String id) {
        return id.toLowerCase(Locale.ROOT).replace("_", "\\_");
    }

    private Set<UUID> matchingIds(String word, Locale locale) {
        Set<UUID> found = new HashSet<>(matters.roundsTitled(word, locale));
        found.addAll(people.matching(word, PageLimit.MAX));
        found.addAll(initiatives.search(word, PageLimit.MAX));
        List<UUID> called = projects.searchByName(word, PageLimit.MAX);
        found.addAll(called);
        found.addAll(tasks.ofProjects(called));
        bodies.all().stream()
                .filter(it -> SearchPatterns.plain(it.name()).contains(word))
                .map(Body::id)
                .forEach(found::add);
        return found;
    }
}
