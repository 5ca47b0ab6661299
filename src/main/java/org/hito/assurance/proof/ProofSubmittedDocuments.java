package org.hito.assurance.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.council.item.FrozenDocumentRenderer;
import org.hito.council.item.FrozenDocuments;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.RoundList;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.stereotype.Component;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;
import org.thymeleaf.spring6.expression.ThymeleafEvaluationContext;

/**
 * Adds the plans, reports and project sheets that were submitted to a council to a proof (a ZIP file that auditors verify
 * offline). Each appears as the exact text whose hash was logged, and as a page that displays it as Hito does.
 */
@Component
class ProofSubmittedDocuments {

    /** @param path the path in the proof, or null if the file is not included */
    public record File(String name, String use, @Nullable String path) {}

    private static final Logger LOG = LoggerFactory.getLogger(ProofSubmittedDocuments.class);

    private final List<FrozenDocuments> frozen;
    private final List<FrozenDocumentRenderer> frozenDocumentRenderers;
    private final RoundList rounds;
    private final ItemTitles titles;
    private final ITemplateEngine templates;
    private final ApplicationContext context;

    ProofSubmittedDocuments(
            List<FrozenDocuments> frozen,
            List<FrozenDocumentRenderer> frozenDocumentRenderers,
            RoundList rounds,
            ItemTitles titles,
            ITemplateEngine templates,
            ApplicationContext context) {
        this.frozen = frozen;
        this.frozenDocumentRenderers = frozenDocumentRenderers;
        this.rounds = rounds;
        this.titles = titles;
        this.templates = templates;
        this.context = context;
    }

    /** @param address the document's URL on the server, or null if no module froze it */
    private record Found(
            String path,
            DocumentHashEntryFinder.SubmittedDocument given,
            String sha256,
            @Nullable String address) {}

    /** @param files the proof's evidence files, to which the pages link */
    List<ProofDocument> of(
            Map<String, List<DocumentHashEntryFinder.SubmittedDocument>> seals, List<ProofDocument> files) {
        Map<String, String> paths = new HashMap<>();
        files.forEach(it -> paths.put(it.of().getOrDefault("document", ""), it.path()));
        List<Found> found = seals.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(it -> IntStream.range(0, it.getValue().size())
                        .mapToObj(number -> found(it.getKey(), it.getValue().get(number), number)))
                .toList();
        Map<String, FrozenDocuments> frozenByAddress = new HashMap<>();
        List<String> addresses =
                found.stream().map(Found::address).filter(Objects::nonNull).toList();
        frozen.forEach(it -> it.there(addresses).forEach(address -> frozenByAddress.put(address, it)));
        return found.stream()
                .filter(it -> it.address != null)
                .flatMap(it -> of(it, frozenByAddress.get(it.address), paths))
                .toList();
    }

    /** @param number the number of earlier documents with the same hash */
    private Found found(String sha256, DocumentHashEntryFinder.SubmittedDocument given, int number) {
        return new Found(
                "papers/" + sha256 + (number == 0 ? "" : "-" + (number + 1)),
                given,
                sha256,
                Optional.ofNullable(given.address())
                        .or(() -> addressFromMatter(given))
                        .filter(it -> frozen.stream().anyMatch(module -> module.handles(it)))
                        .orElse(null));
    }

    /** Entries from earlier versions lack the document's URL, so it is taken from the matter. */
    private Optional<String> addressFromMatter(DocumentHashEntryFinder.SubmittedDocument given) {
        return Ids.find(given.item())
                .flatMap(it -> rounds.ofItem(it).stream().findFirst())
                .flatMap(it -> it.item().papers().stream()
                        .filter(itemDocument -> itemDocument.name().equals(given.name()))
                        .map(org.hito.council.item.ItemDocument::href)
                        .findFirst());
    }

    private Stream<ProofDocument> of(Found it, @Nullable FrozenDocuments texts, Map<String, String> files) {
        Supplier<String> name = () -> titles.say(it.given.name());
        AuditValueLocation auditValueLocation = it.given.place();
        ProofDocumentOwner proofDocumentOwner = ProofDocumentOwner.of(auditValueLocation.stream());
        Map<String, String> item = Map.of("item", it.given.item());
        String sealed = it.path + ".json";
        if (texts == null) {
            return Stream.of(new ProofDocument(
                    sealed,
                    ProofDocuments.SEALED,
                    name,
                    proofDocumentOwner,
                    item,
                    auditValueLocation,
                    auditValueLocation,
                    null));
        }
        String address = Objects.requireNonNull(it.address);
        return Stream.concat(
                Stream.of("es", "en")
                        .map(Locale::forLanguageTag)
                        .map(language -> new ProofDocument(
                                it.path + "." + language + ".html",
                                "given",
                                name,
                                proofDocumentOwner,
                                Map.of(),
                                null,
                                auditValueLocation,
                                out -> out.write(
                                        InLanguage.of(language, () -> page(it, texts, name, files, language))))),
                Stream.of(new ProofDocument(
                        sealed,
                        ProofDocuments.SEALED,
                        name,
                        proofDocumentOwner,
                        item,
                        auditValueLocation,
                        auditValueLocation,
                        out -> out.write(texts.text(address).orElse("").getBytes(UTF_8)))));
    }

    /**
     * The text may have been tampered with so that it can no longer be parsed. Its current content is still included next to
     * its page.
     */
    private byte[] page(
            Found found, FrozenDocuments texts, Supplier<String> name, Map<String, String> files, Locale language) {
        String address = Objects.requireNonNull(found.address);
        try {
            return render(
                    found,
                    frozenDocumentRenderers.stream()
                            .flatMap(it -> it.read(address).stream())
                            .findFirst()
                            .orElse(null),
                    name,
                    files,
                    language);
        } catch (RuntimeException unreadable) {
            if (DigestUtils.sha256Hex(texts.text(address).orElse("")).equals(found.sha256)) {
                throw unreadable;
            }
            LOG.warn(
                    "The submitted document {} does not match its recorded hash and cannot be rendered. The proof includes its current text",
                    address,
                    unreadable);
            return render(found, null, name, files, language);
        }
    }

    private byte[] render(
            Found found,
            FrozenDocumentRenderer.@Nullable RenderedDocument document,
            Supplier<String> name,
            Map<String, String> files,
            Locale language) {
        String own = found.path.replaceFirst(".*/", "");
        Map<String, Object> values = new HashMap<>();
        // Hito's template fragments use beans to format dates and amounts
        values.put(
                ThymeleafEvaluationContext.THYMELEAF_EVALUATION_CONTEXT_CONTEXT_VARIABLE_NAME,
                new ThymeleafEvaluationContext(context, null));
        values.put("language", language.getLanguage());
        values.put("index", ProofHtmlWriter.index(language));
        values.put("other", own + (language.getLanguage().equals("es") ? ".en.html" : ".es.html"));
        values.put("sealed", own + ".json");
        values.put("name", name.get());
        values.put("paper", document);
        values.put(
                "files",
                document == null
                        ? List.of()
                        : document.files().stream()
                                .map(it -> new File(
                                        it.name(), it.use(), files.get(it.id().toString())))
                                .toList());
        return templates
                .process("assurance/proof/paper", new Context(language, values))
                .getBytes(UTF_8);
    }
}
