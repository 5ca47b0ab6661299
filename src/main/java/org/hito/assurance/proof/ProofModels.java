package org.hito.assurance.proof;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.dossier.Submission;
import org.hito.history.AuditValueFormatter;
import org.hito.workflow.engine.DeployedSources;
import org.hito.workflow.engine.ModelsUsed;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Adds the versions of forms, process models and decision tables that were used to a proof (a ZIP file that auditors verify
 * offline).
 */
@Component
class ProofModels {

    private static final int SHOWN = 12;
    private static final ProofDocumentOwner MODELS = ProofDocumentOwner.of(AuditStream.MODELS);

    private final DeployedSources sources;
    private final ModelsUsed used;
    private final FrozenDossiers dossiers;
    private final AuditValueFormatter valueFormatter;
    private final MessageSource messages;

    ProofModels(
            DeployedSources sources,
            ModelsUsed used,
            FrozenDossiers dossiers,
            AuditValueFormatter valueFormatter,
            MessageSource messages) {
        this.sources = sources;
        this.used = used;
        this.dossiers = dossiers;
        this.valueFormatter = valueFormatter;
        this.messages = messages;
    }

    /** The keys and versions that were used. */
    SortedSet<String> used(ProofScope proofScope, DocumentHashEntryFinder seals) {
        SortedSet<String> references = new TreeSet<>(seals.references);
        // the models of the matter and its vote; ballot entries name no form
        references.addAll(used.of(proofScope.rounds().stream()
                .map(it -> it.item().id().toString())
                .distinct()
                .toList()));
        references.addAll(dossiers.forms(
                proofScope.dossiers().stream().map(Submission::id).toList()));
        return references;
    }

    List<ProofDocument> of(SortedSet<String> references, DocumentHashEntryFinder seals) {
        return Stream.concat(
                        references.stream()
                                .flatMap(
                                        it -> sources
                                                .of(it)
                                                .map(source -> document(it, source.name(), seals.models.get(it)))
                                                .stream()),
                        seals.deployments.entrySet().stream().map(it -> deployment(it.getKey(), it.getValue())))
                .toList();
    }

    /**
     * @param sealed null for a version that was replaced before its own hash was logged; the hash of its whole deployment
     *     covers it
     */
    private ProofDocument document(String reference, String file, @Nullable AuditValueLocation sealed) {
        String ending = file.substring(file.lastIndexOf('.'));
        return new ProofDocument(
                "models/" + reference.replace(':', '-') + ending,
                "model",
                () -> displayName(reference),
                MODELS,
                sealed == null ? Map.of() : Map.of("model", reference),
                sealed,
                () -> sources.of(reference).orElseThrow().content());
    }

    /**
     * A whole deployment is one file, because the audit log has one hash for it. A deployment that is missing from the
     * engine gives an empty file, which fails the check.
     */
    private ProofDocument deployment(String sha256, AuditValueLocation sealed) {
        return new ProofDocument(
                "models/" + sha256 + ".txt",
                "models",
                () -> sha256.substring(0, SHOWN) + "…",
                MODELS,
                Map.of("sha256", sha256),
                sealed,
                () -> sources.deployment(sha256).orElseGet(() -> new byte[0]));
    }

    private String displayName(String reference) {
        return String.valueOf(messages.getMessage(
                "portfolio.entry.version",
                new Object[] {valueFormatter.ofReference(reference), reference.substring(reference.lastIndexOf(':') + 1)
                },
                LocaleContextHolder.getLocale()));
    }
}
