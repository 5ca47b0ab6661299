package org.hito.briefing.slides.web;

import io.swagger.v3.oas.annotations.Operation;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import org.hito.briefing.brief.BriefTexts;
import org.hito.briefing.slides.Deck;
import org.hito.briefing.slides.MatterSlides;
import org.hito.briefing.slides.Slide;
import org.hito.council.item.Item;
import org.hito.council.round.RoundAccess;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Downloads a matter's slides, for everyone who may read its documents. */
@RestController
@TodayOnly
class SlidesDownload {

    private final RoundAccess access;

    private final MatterSlides slides;
    private final PdfPrinter printer;
    private final CommunityProfile community;
    private final BriefTexts texts;

    SlidesDownload(
            RoundAccess access, MatterSlides slides, PdfPrinter printer, CommunityProfile community, BriefTexts texts) {

        this.access = access;

        this.slides = slides;
        this.printer = printer;
        this.community = community;
        this.texts = texts;
    }

    @GetMapping("/api/items/{id}/slides.pdf")
    @ExpensiveExport
    @Operation(summary = "Download a submitted matter as slides")
    ResponseEntity<byte[]> slides(@PathVariable String id) {
        Item item = access.item(Ids.of(id));
        access.requireDocumentAccess(item.id());
        Deck deck = slides.of(item);
        Locale language = LocaleContextHolder.getLocale();
        Map<String, Object> values = Map.of(
                "deck", deck,
                "styles", Slide.Style.values(),
                "language", language.getLanguage(),
                "colour", community.onPaper().hex(),
                "community", community.name());
        String name = texts.get(
                        "slides.file",
                        deck.header().replaceAll("[^\\p{L}\\p{N}]+", " ").strip()) + ".pdf";
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_PDF)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment()
                                .filename(name, StandardCharsets.UTF_8)
                                .build()
                                .toString())
                .body(printer.print(
                        new PdfSheet("briefing/slides-paper", values, language, item.id(), item.submittedAt())));
    }

    @GetMapping("/items/{id}/slides.pdf")
    @ExpensiveExport
    ResponseEntity<byte[]> download(@PathVariable String id) {
        return slides(id);
    }
}
