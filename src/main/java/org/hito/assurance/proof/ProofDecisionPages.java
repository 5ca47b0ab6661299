package org.hito.assurance.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditedValue;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/**
 * Writes the HTML pages on decisions for the community-wide proof (a ZIP file that auditors verify offline): a list by body
 * and date, and one page each with its votes, documents and audit entry. Votes that ended without a decision are included.
 */
@Component
class ProofDecisionPages {

    private static final Locale SPANISH = Locale.forLanguageTag("es");

    /**
     * @param path the path of its page
     * @param outcome the message key of its outcome
     */
    public record Line(String path, String title, String day, String outcome) {}

    private final ITemplateEngine templates;
    private final RoundList rounds;
    private final ProofVoteFormatter votes;
    private final MatterEvidenceFinder matterEvidenceFinder;
    private final ProofDocumentIndex proofDocumentIndex;
    private final ItemTitles titles;
    private final DateFormatter dateFormatter;

    ProofDecisionPages(
            ITemplateEngine templates,
            RoundList rounds,
            ProofVoteFormatter votes,
            MatterEvidenceFinder matterEvidenceFinder,
            ProofDocumentIndex proofDocumentIndex,
            ItemTitles titles,
            DateFormatter dateFormatter) {
        this.templates = templates;
        this.rounds = rounds;
        this.votes = votes;
        this.matterEvidenceFinder = matterEvidenceFinder;
        this.proofDocumentIndex = proofDocumentIndex;
        this.titles = titles;
        this.dateFormatter = dateFormatter;
    }

    /** Grouped by the name of the body, in date order. */
    Map<String, List<Line>> list(ProofScope proofScope, Locale language) {
        return proofScope.decisions().stream()
                .collect(Collectors.groupingBy(
                        ProofDecision::body,
                        LinkedHashMap::new,
                        Collectors.mapping(
                                it -> new Line(
                                        path(it, language),
                                        titles.say(it.title()),
                                        dateFormatter.day(it.at()),
                                        it.outcome()),
                                Collectors.toList())));
    }

    private static String path(ProofDecision decision, Locale language) {
        return "decisions/" + decision.round() + ProofHtmlWriter.ending(language);
    }

    /** Writes the pages one at a time, so that their number does not matter. */
    void write(ProofContents proofContents, List<Locale> languages, ProofZip zip) throws IOException {
        if (proofContents.scope().decisions().isEmpty()) {
            return;
        }
        DocumentsByStem documents = new DocumentsByStem(proofContents.papers());
        Map<String, AuditedValue> last = new HashMap<>();
        proofContents.records().stream()
                .filter(it -> it.seq() > 0 && it.ids().containsKey("round"))
                .forEach(it -> last.merge(
                        it.ids().getOrDefault("round", ""), it, (one, other) -> one.seq() < other.seq() ? other : one));
        for (ProofDecision decision : proofContents.scope().decisions()) {
            List<Round> itemRounds = rounds.ofItem(decision.item()).stream()
                    .filter(it -> !it.open())
                    .toList();
            List<ProofDocument> own = documents.of(
                    decision,
                    itemRounds.isEmpty()
                            ? Set.of()
                            : matterEvidenceFinder.of(itemRounds.get(0).item(), itemRounds));
            for (Locale language : languages) {
                zip.add(
                        path(decision, language),
                        page(
                                decision,
                                itemRounds,
                                own,
                                proofContents.papers(),
                                last.get(decision.round().toString()),
                                language));
            }
        }
    }

    private byte[] page(
            ProofDecision decision,
            List<Round> itemRounds,
            List<ProofDocument> documents,
            List<ProofDocument> all,
            @Nullable AuditedValue last,
            Locale language) {
        return InLanguage.of(language, () -> {
            Map<String, Object> values = new HashMap<>();
            values.put("language", language.getLanguage());
            values.put("name", titles.say(decision.title()));
            values.put("body", decision.body());
            values.put("index", ProofHtmlWriter.index(language));
            values.put(
                    "other",
                    path(decision, language.getLanguage().equals("es") ? Locale.ENGLISH : SPANISH)
                            .replace("decisions/", ""));
            values.put("votes", votes.of(itemRounds, it -> true, all));
            values.put("papers", proofDocumentIndex.of(documents, language));
            values.put(
                    "entry",
                    last == null
                            ? null
                            : ProofHtmlWriter.history(new AuditStream(last.stream()), language) + "#" + last.seq());
            return templates
                    .process("assurance/proof/decision", new Context(language, values))
                    .getBytes(UTF_8);
        });
    }

    /** Groups the languages and formats of a document, which share their path up to the first dot. */
    private static class DocumentsByStem {

        private final Map<String, List<ProofDocument>> stems;
        private final Map<String, Set<String>> items = new HashMap<>();

        DocumentsByStem(List<ProofDocument> documents) {
            stems = documents.stream()
                    .collect(Collectors.groupingBy(it -> stem(it.path()), LinkedHashMap::new, Collectors.toList()));
            documents.stream()
                    .filter(it -> it.of().containsKey("item"))
                    .forEach(it -> items.computeIfAbsent(it.of().getOrDefault("item", ""), item -> new TreeSet<>())
                            .add(stem(it.path())));
        }

        private static String stem(String path) {
            return path.replaceFirst("\\..*", "");
        }

        /**
         * The documents that the body received, the minutes, and the evidence submitted later.
         *
         * @param files file ids, which may include ids of other things
         */
        List<ProofDocument> of(ProofDecision decision, Set<String> files) {
            List<String> own =
                    new ArrayList<>(items.getOrDefault(decision.item().toString(), Set.of()));
            decision.minutes().forEach(it -> own.add("minutes/" + it));
            files.stream().sorted().forEach(it -> own.add("files/" + it));
            return own.stream()
                    .distinct()
                    .flatMap(it -> stems.getOrDefault(it, List.of()).stream())
                    .toList();
        }
    }
}
