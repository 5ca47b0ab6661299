package org.hito.creation.dossier;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FormValue;
import org.hito.initiative.Initiative;
import org.hito.platform.PdfPrinter;
import org.hito.platform.PdfSheet;
import org.hito.platform.web.DateFormatter;
import org.hito.workflow.task.AnswerDifference;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Prints a submitted dossier as a PDF with its fingerprint. Charts and the map are printed as their data tables. */
@Component
public class DossierPdf {

    /** A table with more columns is printed row by row, because its text would not fit side by side. */
    private static final int WIDEST = 5;

    /** A step with the line below its title, and its answers. */
    public record Chapter(String title, String by, List<FormValue> values, List<AnswerDifference> changedSince) {}

    /** A consultation of the advisory council, with its closing date. */
    public record PrintedConsultation(DossierView.Consultation said, String day) {}

    private final ReadDossier read;
    private final PdfPrinter printer;
    private final DateFormatter dateFormatter;

    DossierPdf(ReadDossier read, PdfPrinter printer, DateFormatter dateFormatter) {
        this.read = read;
        this.printer = printer;
        this.dateFormatter = dateFormatter;
    }

    /** The same bytes for the same submission and language, unless the user is recused from the submission before it. */
    public byte[] print(Initiative initiative, FrozenDossier frozen) {
        return render(initiative, frozen, read.frozen(frozen));
    }

    /** A proof is written without a signed-in user. It has the earlier submissions too, so the changes reveal nothing more. */
    public byte[] printForProof(Initiative initiative, FrozenDossier frozen) {
        return render(initiative, frozen, read.frozen(frozen, item -> true));
    }

    private byte[] render(Initiative initiative, FrozenDossier frozen, DossierView dossier) {
        Locale language = LocaleContextHolder.getLocale();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("language", language.getLanguage());
        values.put("name", initiative.name());
        values.put("reference", initiative.reference());
        values.put("dossier", dossier);
        values.put("frozen", frozen);
        values.put("at", dateFormatter.moment(frozen.at()));
        values.put("widest", WIDEST);
        values.put("dates", dateFormatter);
        values.put(
                "heard",
                dossier.opinions().stream()
                        .map(it -> new PrintedConsultation(it, dateFormatter.day(it.closedAt())))
                        .toList());
        values.put("chapters", dossier.sections().stream().map(this::chapter).toList());
        UUID pdfId = UUID.nameUUIDFromBytes((frozen.id() + language.getLanguage()).getBytes(StandardCharsets.UTF_8));
        return printer.print(new PdfSheet("creation/dossier-paper", values, language, pdfId, frozen.at()));
    }

    private Chapter chapter(DossierView.Section section) {
        return new Chapter(
                section.title(),
                section.author() + ", " + dateFormatter.day(section.at()),
                section.values(),
                section.changedSince());
    }
}
