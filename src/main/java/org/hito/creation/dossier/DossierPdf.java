package org.hito.creation.dossier;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.dossier.layout.DossierLayouts;
import org.hito.initiative.Initiative;
import org.hito.platform.Colour;
import org.hito.platform.PdfPrinter;
import org.hito.platform.PdfSheet;
import org.hito.platform.web.DateFormatter;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Prints a submitted dossier as a PDF with its fingerprint. Charts are printed as the answers that they show. */
@Component
public class DossierPdf {

    private final ReadDossier read;
    private final DossierLayouts layouts;
    private final PdfPrinter printer;
    private final DateFormatter dateFormatter;

    DossierPdf(ReadDossier read, DossierLayouts layouts, PdfPrinter printer, DateFormatter dateFormatter) {
        this.read = read;
        this.layouts = layouts;
        this.printer = printer;
        this.dateFormatter = dateFormatter;
    }

    /**
     * Within one version of Hito, the same submission and language give the same bytes, unless the user is recused from the
     * submission before it.
     */
    public byte[] print(Initiative initiative, FrozenDossier frozen) {
        return render(initiative.name(), initiative.reference(), frozen, read.frozen(frozen));
    }

    /** A proof is written without a signed-in user. It has the earlier submissions too, so the changes reveal nothing more. */
    public byte[] printForProof(Initiative initiative, FrozenDossier frozen) {
        return render(initiative.name(), initiative.reference(), frozen, read.frozen(frozen, item -> true));
    }

    byte[] render(String name, String reference, FrozenDossier frozen, DossierView dossier) {
        Locale language = LocaleContextHolder.getLocale();
        Map<String, Object> values = Map.of(
                "language", language.getLanguage(),
                "name", name,
                "reference", reference,
                "dossier", dossier,
                "layout", layouts.of(dossier, language),
                "colour", Colour.OF_HITO.hex(),
                "dates", dateFormatter);
        UUID pdfId = UUID.nameUUIDFromBytes((frozen.id() + language.getLanguage()).getBytes(StandardCharsets.UTF_8));
        return printer.print(new PdfSheet("creation/dossier-paper", values, language, pdfId, frozen.at()));
    }
}
