package org.hito.assurance.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.hito.assurance.search.DecisionSample;
import org.hito.assurance.search.SampleCriteria;
import org.hito.audit.AuditStream;
import org.hito.audit.Checkpoints;
import org.hito.council.decision.Decision;
import org.hito.council.item.ItemTitles;
import org.hito.council.rule.Outcome;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/**
 * Writes the proof (a ZIP file that auditors verify offline) of a sample of decisions: a list, and one folder per decision
 * with its unpacked proof. These can be verified separately or together. The same sample gives the same bytes for every
 * user.
 */
@Component
public class SampleProofWriter {

    private static final List<Locale> LANGUAGES = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    /**
     * @param index the proof's start page, or null while the matter is being voted on again and has no files
     * @param spoiled whether its proof contains records that differ from their audit entries
     */
    public record Line(
            String title,
            @Nullable String initiative,
            String day,
            Outcome outcome,
            UUID round,
            @Nullable String index,
            boolean spoiled) {}

    private final DecisionSample sample;
    private final Proofs proofs;
    private final Checkpoints checkpoints;
    private final CurrentUser currentUser;
    private final ITemplateEngine templates;
    private final ItemTitles titles;
    private final MessageSource messages;
    private final DateFormatter dateFormatter;
    private final ExpenseSampleProof expenseProof;

    SampleProofWriter(
            DecisionSample sample,
            Proofs proofs,
            Checkpoints checkpoints,
            CurrentUser currentUser,
            ITemplateEngine templates,
            ItemTitles titles,
            MessageSource messages,
            DateFormatter dateFormatter,
            ExpenseSampleProof expenseProof) {
        this.sample = sample;
        this.proofs = proofs;
        this.checkpoints = checkpoints;
        this.currentUser = currentUser;
        this.templates = templates;
        this.titles = titles;
        this.messages = messages;
        this.dateFormatter = dateFormatter;
        this.expenseProof = expenseProof;
    }

    /** Checks the permission now. The decisions are drawn when the proof is written, as the requesting user. */
    public Proofs.Proof of(SampleCriteria criteria) {
        if (criteria.subject() == SampleCriteria.Subject.GATES) {
            throw new BadInput("problem.gate-sample-has-no-file");
        }
        if (criteria.ofExpenses()) {
            return expenseProof.of(criteria);
        }
        sample.mayDraw(criteria);
        ActingUser asking = currentUser.get();
        return new Proofs.Proof(
                messages.getMessage(
                        "proof.sample.title", new Object[] {criteria.seed()}, LocaleContextHolder.getLocale()),
                "hito-sample",
                (out, percent) -> write(criteria, asking, out, percent));
    }

    private void write(SampleCriteria criteria, ActingUser asking, OutputStream out, IntConsumer percent)
            throws IOException {
        DecisionSample.Sample drawn = currentUser.as(asking, () -> sample.draw(criteria));
        ProofZip zip = new ProofZip(out);
        zip.add("README.txt", BundledProofFile.README.bytes());
        zip.add("style.css", BundledProofFile.STYLE.bytes());
        zip.add("check.html", BundledProofFile.PAGE.bytes());
        // this checkpoint's key signs the list of files
        for (long number : checkpoints.covering(Map.of(AuditStream.SYSTEM.name(), 1L))) {
            zip.add(
                    "checkpoints/" + checkpoints.numbered(number).hash() + ".json",
                    checkpoints.numbered(number).content().getBytes(UTF_8));
        }
        List<@Nullable String> folders = new ArrayList<>();
        Set<String> spoiled = new HashSet<>();
        int all = drawn.decisions().size();
        for (Decision it : drawn.decisions()) {
            int before = folders.size();
            String folder = "%03d".formatted(before + 1);
            Optional<Proofs.Proof> proof = currentUser.as(asking, () -> ofDecision(it));
            if (proof.isPresent()) {
                if (!unpack(proof.get(), folder, zip, part -> percent.accept((100 * before + part) / all))) {
                    spoiled.add(folder);
                }
            }
            folders.add(proof.isPresent() ? folder : null);
            percent.accept(100 * folders.size() / (all + 1));
        }
        for (Locale language : LANGUAGES) {
            zip.add(ProofHtmlWriter.index(language), list(criteria, drawn, folders, spoiled, language));
        }
        zip.end(BundledProofFile.PROGRAM.bytes(), checkpoints::sign);
    }

    private Optional<Proofs.Proof> ofDecision(Decision decision) {
        try {
            return Optional.of(proofs.ofDecision(decision.id()));
        } catch (StateConflict votedOnAgain) {
            return Optional.empty();
        }
    }

    /** Unpacks a proof into a folder. Returns false if its README starts with a warning about tampered records. */
    private static boolean unpack(Proofs.Proof proof, String folder, ProofZip zip, IntConsumer percent)
            throws IOException {
        Path file = Files.createTempFile("hito-sample", ".zip");
        boolean whole = true;
        try {
            try (OutputStream written = Files.newOutputStream(file)) {
                proof.writeTo(written, percent);
            }
            try (InputStream written = Files.newInputStream(file);
                    ZipInputStream files = new ZipInputStream(written, UTF_8)) {
                for (ZipEntry it = files.getNextEntry(); it != null; it = files.getNextEntry()) {
                    if (it.getName().equals("README.txt")) {
                        byte[] format = files.readAllBytes();
                        whole = Arrays.equals(format, BundledProofFile.README.bytes());
                        zip.add(folder + "/" + it.getName(), format);
                    } else {
                        zip.add(folder + "/" + it.getName(), files::transferTo);
                    }
                }
            }
        } finally {
            Files.delete(file);
        }
        return whole;
    }

    private byte[] list(
            SampleCriteria criteria,
            DecisionSample.Sample drawn,
            List<@Nullable String> folders,
            Set<String> spoiled,
            Locale language) {
        return InLanguage.of(language, () -> {
            List<Line> lines = new ArrayList<>();
            for (Decision it : drawn.decisions()) {
                String folder = folders.get(lines.size());
                lines.add(new Line(
                        titles.say(it.title()),
                        it.initiative() == null ? null : it.initiative().name(),
                        dateFormatter.day(it.decidedAt()),
                        it.outcome(),
                        it.id(),
                        folder == null ? null : folder + "/" + ProofHtmlWriter.index(language),
                        folder != null && spoiled.contains(folder)));
            }
            Map<String, Object> values = new HashMap<>();
            values.put("language", language.getLanguage());
            values.put("seed", criteria.seed());
            values.put("among", drawn.among());
            values.put("from", dateFormatter.day(criteria.from()));
            values.put("to", dateFormatter.day(criteria.to()));
            values.put("lines", lines);
            return templates
                    .process("assurance/proof/sample", new Context(language, values))
                    .getBytes(UTF_8);
        });
    }
}
