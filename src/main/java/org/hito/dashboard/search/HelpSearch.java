package org.hito.dashboard.search;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.dashboard.help.HelpTopic;
import org.hito.dashboard.help.HelpTopics;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds the topics of the help in the current user's language, without a query. */
@Component
class HelpSearch {

    static final String TYPE = "help";

    /** People ask for a job in any form of its verb: "registro", "registrar" and "registre" all begin with "registr". */
    private static final Pattern ENDING = Pattern.compile("(?<=\\p{L}{4})([aei]r|[aeo])$");

    private record Match(HelpTopic topic, long titleScore) {}

    private final HelpTopics topics;
    private final MessageSource messages;

    HelpSearch(HelpTopics topics, MessageSource messages) {
        this.topics = topics;
        this.messages = messages;
    }

    /** Topics with the words in their title come first. Words such as "how" are ignored, so that a question finds its answer. */
    Stream<SearchHit> find(SearchTerms typed, int limit) {
        SearchTerms terms = new SearchTerms(typed.withoutFillers().words().stream()
                .map(it -> new SearchWord(ENDING.matcher(it.text()).replaceFirst("")))
                .toList());
        if (!terms.isSpecific()) {
            return Stream.empty();
        }
        Locale locale = LocaleContextHolder.getLocale();
        return topics.all(locale).stream()
                .filter(it -> terms.words().stream().allMatch(word -> word.isIn(it.searchText())))
                .map(it -> new Match(it, terms.score(it.title())))
                .sorted(Comparator.comparingLong(Match::titleScore).reversed())
                .limit(limit)
                .map(it -> hit(it.topic(), terms, locale));
    }

    Stream<String> titles() {
        return topics.all(LocaleContextHolder.getLocale()).stream().map(HelpTopic::title);
    }

    private SearchHit hit(HelpTopic topic, SearchTerms terms, Locale locale) {
        UUID id = UUID.nameUUIDFromBytes(topic.path().getBytes(StandardCharsets.UTF_8));
        String guide = messages.getMessage("help." + topic.guide().slug() + ".title", null, locale);
        String snippet = terms.matches(topic.title()) ? null : Snippets.cut(topic.text(), terms);
        return new SearchHit(TYPE, id, topic.title(), topic.path(), null, null, guide, null, null, snippet);
    }
}
