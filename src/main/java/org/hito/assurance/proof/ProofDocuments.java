package org.hito.assurance.proof;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditedValue;
import org.hito.council.minutes.CanonicalMinutesText;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.creation.dossier.DossierPdf;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.dossier.Submission;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.document.ReadDocument;
import org.hito.platform.print.Rendering;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Collects the dossiers, minutes and evidence files for a proof (a ZIP file that auditors verify offline): the exact bytes
 * whose hash is in the audit log, and a readable copy.
 */
@Component
class ProofDocuments {

    private static final String MINUTES = "minutes";
    static final String SEALED = "sealed";
    private static final Pattern DOSSIER = Pattern.compile("/initiatives/[^/]+/dossier\\?.*");

    private final Documents documents;
    private final ReadDocument read;
    private final DossierPdf dossierPdf;
    private final MinutesPdf minutesPdf;
    private final CanonicalMinutesText canonical;
    private final Initiatives initiatives;
    private final FrozenDossiers dossiers;
    private final MinutesList minutesList;
    private final ProofSubmittedDocuments proofSubmittedDocuments;
    private final MessageSource messages;

    ProofDocuments(
            Documents documents,
            ReadDocument read,
            DossierPdf dossierPdf,
            MinutesPdf minutesPdf,
            CanonicalMinutesText canonical,
            Initiatives initiatives,
            FrozenDossiers dossiers,
            MinutesList minutesList,
            ProofSubmittedDocuments proofSubmittedDocuments,
            MessageSource messages) {
        this.documents = documents;
        this.read = read;
        this.dossierPdf = dossierPdf;
        this.minutesPdf = minutesPdf;
        this.canonical = canonical;
        this.initiatives = initiatives;
        this.dossiers = dossiers;
        this.minutesList = minutesList;
        this.proofSubmittedDocuments = proofSubmittedDocuments;
        this.messages = messages;
    }

    /** @param records the stored values; those of minutes show where their text is sealed */
    List<ProofDocument> of(ProofScope proofScope, DocumentHashEntryFinder seals, List<AuditedValue> records) {
        List<ProofDocument> proofDocuments = new ArrayList<>();
        proofScope
                .dossiers()
                .forEach(it -> proofDocuments.addAll(
                        dossier(it, seals.dossiers.get(it.item().toString()))));
        proofScope.minutes().forEach(it -> proofDocuments.addAll(minutes(it, records)));
        proofScope.minutes().stream().filter(ProofMinutes::hasAnnex).forEach(it -> proofDocuments.add(annex(it)));
        List<ProofDocument> files = files(seals);
        proofDocuments.addAll(proofSubmittedDocuments.of(seals.given, files));
        proofDocuments.addAll(missingDossiers(proofScope, seals));
        proofDocuments.addAll(files);
        return proofDocuments;
    }

    /** Dossiers that were submitted to a council but are no longer stored. */
    private List<ProofDocument> missingDossiers(ProofScope proofScope, DocumentHashEntryFinder seals) {
        Set<String> includedItems =
                proofScope.dossiers().stream().map(it -> it.item().toString()).collect(Collectors.toSet());
        return seals.given.values().stream()
                .flatMap(List::stream)
                .filter(it -> it.address() != null
                        && DOSSIER.matcher(it.address()).matches()
                        && !includedItems.contains(it.item()))
                .map(it -> new ProofDocument(
                        "dossiers/" + it.item() + ".json",
                        SEALED,
                        it::name,
                        ProofDocumentOwner.of(it.place().stream()),
                        Map.of("item", it.item()),
                        it.place(),
                        null))
                .toList();
    }

    private List<ProofDocument> dossier(Submission dossier, @Nullable AuditValueLocation sealed) {
        String path = "dossiers/" + dossier.initiative() + "/" + dossier.phase() + "-" + dossier.round();
        Supplier<String> name = () -> message(
                "creation.dossier.paper",
                initiatives.get(dossier.initiative()).name(),
                message("Phase." + dossier.phase()),
                dossier.round());
        ProofDocumentOwner proofDocumentOwner = ProofDocumentOwner.of(AuditStream.initiative(dossier.initiative()));
        Map<String, String> of = Map.of("item", dossier.item().toString());
        // Printing takes most of a proof's time, so both languages are printed at once. The English one is not kept
        // afterwards.
        Supplier<byte[]> english = () -> InLanguage.of(Locale.ENGLISH, () -> print(dossier));
        AtomicReference<Supplier<byte[]>> started = new AtomicReference<>(english);
        return List.of(
                printed(path, proofDocumentOwner, name, "es", () -> {
                    started.set(Rendering.ahead(english::get));
                    return print(dossier);
                }),
                printed(
                        path,
                        proofDocumentOwner,
                        name,
                        "en",
                        () -> started.getAndSet(english).get()),
                new ProofDocument(
                        path + ".json",
                        SEALED,
                        name,
                        proofDocumentOwner,
                        of,
                        sealed,
                        () -> bytes(dossiers.get(dossier.id()).content())));
    }

    private byte[] print(Submission dossier) {
        return dossierPdf.printForProof(initiatives.get(dossier.initiative()), dossiers.get(dossier.id()));
    }

    private List<ProofDocument> minutes(ProofMinutes minutes, List<AuditedValue> records) {
        String path = "minutes/" + minutes.id();
        ProofDocumentOwner proofDocumentOwner = ProofDocumentOwner.of(AuditStream.body(minutes.body()));
        return Stream.of("es", "en")
                .flatMap(language -> {
                    Supplier<String> name = () -> {
                        MinutesText text = load(minutes).in(language);
                        return text.title() + " · " + text.body();
                    };
                    Map<String, String> of = Map.of(MINUTES, minutes.id().toString());
                    AuditValueLocation signed =
                            sealed(minutes, language.equals("es") ? "paper" : "paperOfCopy", records);
                    return Stream.of(
                            new ProofDocument(
                                    path + "." + language + ".pdf",
                                    MINUTES,
                                    name,
                                    proofDocumentOwner,
                                    signed == null ? Map.of() : of,
                                    signed,
                                    () -> InLanguage.of(
                                            Locale.forLanguageTag(language),
                                            () -> minutesPdf.unverified(load(minutes), language))),
                            new ProofDocument(
                                    path + "." + language + ".json",
                                    SEALED,
                                    name,
                                    proofDocumentOwner,
                                    of,
                                    sealed(minutes, language.equals("es") ? "digest" : "digestOfCopy", records),
                                    () -> bytes(canonical.write(load(minutes).in(language)))));
                })
                .toList();
    }

    /** A readable copy of the voting log, whose text is sealed with the minutes. */
    private ProofDocument annex(ProofMinutes minutes) {
        return new ProofDocument(
                "minutes/" + minutes.id() + "-annex.es.pdf",
                MINUTES,
                () -> message(
                        "council.minutes.annex.title",
                        load(minutes)
                                .in(LocaleContextHolder.getLocale().getLanguage())
                                .title()),
                ProofDocumentOwner.of(AuditStream.body(minutes.body())),
                Map.of(),
                null,
                () -> minutesPdf.annex(load(minutes), "es").content());
    }

    private Minutes load(ProofMinutes minutes) {
        return minutesList.find(minutes.id()).orElseThrow();
    }

    private static @Nullable AuditValueLocation sealed(ProofMinutes minutes, String field, List<AuditedValue> records) {
        return records.stream()
                .filter(it -> it.kind().equals(MINUTES)
                        && it.field().equals(field)
                        && minutes.id().toString().equals(it.ids().get(MINUTES)))
                .findFirst()
                .map(it -> new AuditValueLocation(new AuditStream(it.stream()), it.seq(), it.at()))
                .orElse(null);
    }

    private static ProofDocument printed(
            String path,
            ProofDocumentOwner proofDocumentOwner,
            Supplier<String> name,
            String language,
            Supplier<byte[]> content) {
        return new ProofDocument(
                path + "." + language + ".pdf",
                "dossier",
                name,
                proofDocumentOwner,
                Map.of(),
                null,
                () -> InLanguage.of(Locale.forLanguageTag(language), content));
    }

    private List<ProofDocument> files(DocumentHashEntryFinder seals) {
        List<DocumentView> stored = storedFiles(seals);
        Set<String> found = stored.stream().map(it -> it.id().toString()).collect(Collectors.toSet());
        return Stream.concat(
                        stored.stream().filter(this::isIncluded).map(it -> file(it, seals)),
                        new TreeMap<>(seals.files)
                                .entrySet().stream()
                                        .filter(it -> !found.contains(it.getKey()))
                                        .map(it -> new ProofDocument(
                                                "files/" + it.getKey(),
                                                "file",
                                                it::getKey,
                                                ProofDocumentOwner.of(it.getValue().stream()),
                                                Map.of("document", it.getKey()),
                                                it.getValue(),
                                                null)))
                .toList();
    }

    private List<DocumentView> storedFiles(DocumentHashEntryFinder seals) {
        Map<UUID, List<String>> byInitiative = new TreeMap<>();
        seals.files.forEach((id, auditValueLocation) -> auditValueLocation.stream()
                .initiative()
                .ifPresent(it -> byInitiative
                        .computeIfAbsent(it, initiative -> new ArrayList<>())
                        .add(id)));
        return byInitiative.entrySet().stream()
                .flatMap(it -> documents.views(it.getKey(), it.getValue()).stream())
                .sorted(Comparator.comparing(DocumentView::uploadedAt).thenComparing(DocumentView::id))
                .toList();
    }

    /** Proofs are passed on, so even an auditor's has a withdrawn file only as part of a decision. */
    boolean isIncluded(DocumentView document) {
        return !document.withdrawn() || read.isFrozen(document);
    }

    /** Where an evidence file is in the ZIP. */
    String path(DocumentView document) {
        String ending = read.uploadedName(document).replaceFirst("(?s).*(\\.[A-Za-z0-9]{1,5})$", "$1");
        return "files/" + document.id() + (ending.startsWith(".") && ending.length() <= 6 ? ending : "");
    }

    private ProofDocument file(DocumentView document, DocumentHashEntryFinder seals) {
        String id = document.id().toString();
        String name = read.uploadedName(document);
        return new ProofDocument(
                path(document),
                "file",
                () -> name,
                new ProofDocumentOwner(AuditStream.initiative(document.initiative()), seals.projects.get(id)),
                Map.of("document", id),
                seals.files.get(id),
                seals.uses.getOrDefault(id, seals.files.get(id)),
                out -> read.stored(document.id()).writeTo(out));
    }

    private String message(String key, Object... values) {
        return String.valueOf(messages.getMessage(key, values, LocaleContextHolder.getLocale()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
