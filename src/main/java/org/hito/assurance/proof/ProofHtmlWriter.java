package org.hito.assurance.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.HashedEntries;
import org.hito.audit.HistoryEntry;
import org.hito.council.item.ItemTitles;
import org.hito.history.AuditNames;
import org.hito.history.DifferenceFormatter;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.util.HtmlUtils;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/**
 * Renders the HTML pages of a proof (a ZIP file that auditors verify offline). They have no scripts and no external
 * resources.
 */
@Component
class ProofHtmlWriter {

    private static final int AT_A_TIME = 500;

    /** @param entry the link to the audit entry that differs, or null if there is none */
    public record TamperedRecord(
            DifferenceFormatter.Line it, @Nullable String entry) {}

    /** @param since when its first entry was written */
    public record Chapter(String path, String name, String since) {}

    private final ITemplateEngine templates;
    private final MessageSource messages;
    private final DateFormatter dateFormatter;
    private final ItemTitles titles;
    private final ProofVoteFormatter votes;
    private final ProofDecisionPages decisions;
    private final ProofDocumentIndex documentIndex;
    private final AuditNames names;
    private final DifferenceFormatter differences;
    private final HashedEntries entries;
    private final InitiativeHistory history;
    private final TransactionTemplate transaction;

    ProofHtmlWriter(
            ITemplateEngine templates,
            MessageSource messages,
            DateFormatter dateFormatter,
            ItemTitles titles,
            ProofVoteFormatter votes,
            ProofDecisionPages decisions,
            ProofDocumentIndex documentIndex,
            AuditNames names,
            DifferenceFormatter differences,
            HashedEntries entries,
            InitiativeHistory history,
            TransactionTemplate transaction) {
        this.templates = templates;
        this.messages = messages;
        this.dateFormatter = dateFormatter;
        this.titles = titles;
        this.votes = votes;
        this.decisions = decisions;
        this.documentIndex = documentIndex;
        this.names = names;
        this.differences = differences;
        this.entries = entries;
        this.history = history;
        this.transaction = transaction;
    }

    static String index(Locale language) {
        return "index" + ending(language);
    }

    static String history(AuditStream stream, Locale language) {
        return "history/" + stream.name().replace(':', '-') + ending(language);
    }

    static String ending(Locale language) {
        return language.getLanguage().equals("es") ? ".html" : ".en.html";
    }

    /** The README that describes the format. It starts with a warning if any record differs from the audit log. */
    byte[] readme(List<Difference> spoiled, List<Locale> languages) {
        String format = new String(BundledProofFile.README.bytes(), UTF_8);
        return spoiled.isEmpty()
                ? BundledProofFile.README.bytes()
                : languages.stream()
                        .map(it -> messages.getMessage("proof.format.spoiled", null, it))
                        .collect(Collectors.joining("\n", "", "\n\n\n" + format))
                        .getBytes(UTF_8);
    }

    private List<TamperedRecord> describe(List<Difference> spoiled, Locale language) {
        return spoiled.isEmpty()
                ? List.of()
                : differences.lines(spoiled).stream()
                        .map(it -> new TamperedRecord(
                                it,
                                it.of().seq() == 0
                                        ? null
                                        : history(new AuditStream(it.of().stream()), language) + "#"
                                                + it.of().seq()))
                        .toList();
    }

    /**
     * @param spoiled the records that differ from their audit entries
     * @param checkpoint the hash of the last checkpoint that covers the proof
     */
    byte[] index(ProofContents proofContents, List<Difference> spoiled, String checkpoint, Locale language) {
        return InLanguage.of(language, () -> {
            ProofScope proofScope = proofContents.scope();
            Map<String, Object> values = new HashMap<>();
            values.put("language", language.getLanguage());
            values.put("name", titles.say(proofScope.name()));
            values.put("spoiled", describe(spoiled, language));
            values.put("votes", votes.of(proofScope.rounds(), proofScope.ballots(), proofContents.papers()));
            values.put("papers", documentIndex.of(proofContents.papers(), language));
            values.put("bodies", decisions.list(proofScope, language));
            values.put(
                    "chapters",
                    proofScope.streams().keySet().stream()
                            .filter(it -> proofContents.entries().last(it) > 0)
                            .map(it -> new Chapter(
                                    history(it, language),
                                    names.ofStream(it.name()),
                                    dateFormatter.moment(Objects.requireNonNull(
                                            proofContents.since().get(it)))))
                            .toList());
            values.put("checkpoint", checkpoint);
            values.put("excerpt", proofContents.excerpt());
            return templates
                    .process("assurance/proof/index", new Context(language, values))
                    .getBytes(UTF_8);
        });
    }

    /** Writes a stream's entries as sentences, in batches so that the stream's length does not matter. */
    void history(AuditStream stream, ProofContents proofContents, Locale language, OutputStream page) {
        InLanguage.of(language, () -> {
            String name = escaped(names.ofStream(stream.name()));
            write(page, """
                    <!DOCTYPE html>
                    <html lang="%s"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
                    <title>%s</title><link rel="stylesheet" href="../style.css"></head>
                    <body><main><p><a href="../%s">%s</a></p><h1>%s</h1><ol class="entries">
                    """.formatted(
                            language.getLanguage(),
                            name,
                            index(language),
                            messages.getMessage("proof.index.back", null, language),
                            name));
            List<HistoryEntry> some = new ArrayList<>();
            transaction.executeWithoutResult(status ->
                    entries.each(stream, proofContents.entries().last(stream), it -> {
                        if (proofContents.entries().has(stream, it.entry().seq())) {
                            some.add(it.entry());
                        }
                        if (some.size() == AT_A_TIME) {
                            writeEntries(some, page);
                        }
                    }));
            writeEntries(some, page);
            write(page, "</ol></main></body></html>\n");
            return page;
        });
    }

    private void writeEntries(List<HistoryEntry> some, OutputStream page) {
        for (DescribedEntry describedEntry : history.describe(some)) {
            write(
                    page,
                    "<li id=\"%1$d\" value=\"%1$d\"><span>%2$s</span> %3$s</li>\n"
                            .formatted(
                                    describedEntry.entry().seq(),
                                    dateFormatter.moment(describedEntry.entry().at()),
                                    escaped(describedEntry.sentence())));
        }
        some.clear();
    }

    private static String escaped(String text) {
        return HtmlUtils.htmlEscape(text, UTF_8.name());
    }

    private static void write(OutputStream page, String text) {
        try {
            page.write(text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
