package org.hito.assurance.proof;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditedValue;
import org.hito.audit.Checkpoints;
import org.hito.audit.Difference;
import org.hito.audit.ExportedCheckpoint;
import org.hito.audit.HashedEntries;
import org.hito.audit.HashedEntries.Hashed;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the files of a proof (a ZIP file that auditors verify offline), one by one. The format is described in
 * {@code proof/README.txt}, which every proof includes.
 */
@Component
class ProofContentsWriter {

    private static final List<Locale> LANGUAGES = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    private final Checkpoints checkpoints;
    private final HashedEntries entries;
    private final ProofHtmlWriter proofHtmlWriter;
    private final ProofDecisionPages decisions;
    private final TransactionTemplate transaction;
    private final JsonMapper json;

    ProofContentsWriter(
            Checkpoints checkpoints,
            HashedEntries entries,
            ProofHtmlWriter proofHtmlWriter,
            ProofDecisionPages decisions,
            TransactionTemplate transaction,
            JsonMapper json) {
        this.checkpoints = checkpoints;
        this.entries = entries;
        this.proofHtmlWriter = proofHtmlWriter;
        this.decisions = decisions;
        this.transaction = transaction;
        this.json = json;
    }

    /** @param percent receives the progress */
    void to(OutputStream out, ProofContents proofContents, IntConsumer percent) throws IOException {
        List<Long> covering = checkpoints.covering(proofContents.needed());
        ProofZip zip = new ProofZip(out);
        zip.add("style.css", BundledProofFile.STYLE.bytes());
        zip.add("check.html", BundledProofFile.PAGE.bytes());
        ProofCheckpointWriter signed = new ProofCheckpointWriter(zip, proofContents.scope());
        String newest = "";
        for (long number : covering) {
            newest = signed.add(checkpoints.numbered(number));
        }
        others(proofContents, signed);
        decisions.write(proofContents, LANGUAGES, zip);
        for (AuditStream stream : proofContents.scope().streams().keySet()) {
            long last = Math.max(signed.last(stream), proofContents.needed().getOrDefault(stream.name(), 0L));
            if (last > 0) {
                String name = stream.name().replace(':', '-');
                zip.add("entries/" + name + ".jsonl", lines -> entries(stream, last, proofContents, lines));
                for (Locale language : LANGUAGES) {
                    zip.add(
                            ProofHtmlWriter.history(stream, language),
                            page -> proofHtmlWriter.history(stream, proofContents, language, page));
                }
            }
        }
        if (proofContents.excerpt() != null) {
            for (var file : proofContents.excerpt().report().entrySet()) {
                zip.add(file.getKey(), file.getValue());
            }
        }
        int written = 0;
        for (ProofDocument proofDocument : proofContents.papers()) {
            ProofZip.Content content = proofDocument.content();
            if (content != null) {
                zip.add(proofDocument.path(), content);
            }
            percent.accept(100 * ++written / (proofContents.papers().size() + 1));
        }
        zip.add("records.jsonl", lines -> records(proofContents, lines));
        List<Difference> spoiled = ProofDifferenceFinder.of(proofContents, zip);
        zip.add("README.txt", proofHtmlWriter.readme(spoiled, LANGUAGES));
        for (Locale language : LANGUAGES) {
            zip.add(ProofHtmlWriter.index(language), proofHtmlWriter.index(proofContents, spoiled, newest, language));
        }
        zip.end(BundledProofFile.PROGRAM.bytes(), checkpoints::sign);
    }

    /** Adds further checkpoints: the latest ones of other instances, and those printed in the proof's minutes. */
    private void others(ProofContents proofContents, ProofCheckpointWriter signed) throws IOException {
        for (ExportedCheckpoint it : checkpoints.ofOthers()) {
            signed.add(it);
        }
        for (ProofMinutes it : proofContents.scope().minutes()) {
            String[] printed = String.valueOf(it.checkpoint()).split(" · ");
            if (printed.length == 3) {
                Optional<ExportedCheckpoint> found = checkpoints.find(Long.parseLong(printed[0]), printed[2]);
                if (found.isPresent()) {
                    signed.add(found.get());
                }
            }
        }
    }

    private void entries(AuditStream stream, long last, ProofContents proofContents, OutputStream lines) {
        transaction.executeWithoutResult(status -> entries.each(
                stream,
                last,
                it -> write(
                        lines,
                        line(it, proofContents.entries().has(stream, it.entry().seq())))));
    }

    private static String line(Hashed entry, boolean whole) {
        return whole
                ? "{\"leaf\":%s,\"salt\":\"%s\",\"data\":%s}".formatted(entry.leaf(), entry.salt(), entry.data())
                : "{\"leaf\":" + entry.leaf() + "}";
    }

    private void records(ProofContents proofContents, OutputStream lines) {
        // the value exactly as the entry spells it, so that both can be compared character by character
        proofContents
                .records()
                .forEach(it -> write(
                        lines, json.writeValueAsString(line(it)).replaceFirst("}$", ",\"value\":") + it.value() + "}"));
        proofContents.papers().stream()
                .filter(it -> !it.of().isEmpty())
                .forEach(it -> write(lines, json.writeValueAsString(line(it))));
    }

    private Map<String, @Nullable Object> line(AuditedValue value) {
        return line(
                value.kind(),
                value.ids(),
                new AuditValueLocation(new AuditStream(value.stream()), value.seq(), value.at()));
    }

    private static Map<String, @Nullable Object> line(ProofDocument proofDocument) {
        Map<String, @Nullable Object> line = line(proofDocument.kind(), proofDocument.of(), proofDocument.sealed());
        line.put("file", proofDocument.path());
        return line;
    }

    private static Map<String, @Nullable Object> line(
            String kind, Map<String, String> of, @Nullable AuditValueLocation auditValueLocation) {
        Map<String, @Nullable Object> line = new LinkedHashMap<>();
        line.put("record", kind);
        line.put("of", of);
        line.put(
                "stream",
                auditValueLocation == null ? "" : auditValueLocation.stream().name());
        line.put("entry", auditValueLocation == null ? 0 : auditValueLocation.entry());
        line.put("at", auditValueLocation == null ? "" : auditValueLocation.at());
        return line;
    }

    private static void write(OutputStream lines, String line) {
        try {
            lines.write(bytes(line + "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
