package org.hito.creation.dossier;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.hito.creation.dossier.layout.DossierLayouts;
import org.hito.creation.map.MapDrawings;
import org.hito.form.FormDocument;
import org.hito.form.FormSchema;
import org.hito.form.FormValues;
import org.hito.initiative.Phase;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.print.TemplatePrinter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.ResourceBundleMessageSource;
import tools.jackson.databind.node.ObjectNode;

/** Builds and prints dossiers without a Spring context. */
final class SampleDossiers {

    static final Locale SPANISH = Locale.forLanguageTag("es");
    static final MessageSource MESSAGES = messages();
    static final DossierLayouts LAYOUTS = new DossierLayouts(MESSAGES);
    static final String REFERENCE = "IC-2027-001";
    static final String BYLINE = "Ana Mesa, 12 mar 2027";
    static final String HASH = "0123456789abcdef".repeat(4);

    private static final UUID ID = new UUID(0, 1);

    private SampleDossiers() {}

    static FormSchema form(Path file) {
        try {
            return FormSchema.read("forms/creation/" + file.getFileName(), Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static DossierView.Section step(String form, ObjectNode data) {
        return step(form(Path.of("forms/creation", form + ".form")), data);
    }

    static DossierView.Section step(FormSchema schema, ObjectNode data) {
        return new DossierView.Section(
                schema.id(),
                schema.id(),
                schema.title(),
                Instant.EPOCH,
                "Ana Mesa",
                0,
                FormValues.of(
                        schema,
                        data,
                        id -> Optional.of(new FormDocument(id, "estudio.pdf", "120 KB", "")),
                        MESSAGES,
                        SPANISH),
                data,
                new DossierCharts().of(schema, data),
                List.of(),
                null,
                false,
                List.of(),
                null);
    }

    static DossierView submitted(List<DossierView.Section> steps) {
        return submitted(steps, List.of(), List.of(), List.of());
    }

    static DossierView submitted(
            List<DossierView.Section> steps,
            List<DossierView.Check> checks,
            List<DossierView.Remark> remarks,
            List<DossierView.Consultation> opinions) {
        DossierView.Submitted submitted = new DossierView.Submitted(Instant.EPOCH, ID.toString(), HASH, true);
        return new DossierView(Phase.STRATEGY, 1, submitted, steps, checks, remarks, opinions, List.of());
    }

    static byte[] pdf(DossierView dossier) {
        DateFormatter dates = mock(DateFormatter.class);
        when(dates.day(any(Instant.class))).thenReturn("12 mar 2027");
        when(dates.moment(any(Instant.class))).thenReturn("12 mar 2027, 10:32");
        DossierPdf pdf = new DossierPdf(
                mock(ReadDossier.class), LAYOUTS, new MapDrawings(MESSAGES), TemplatePrinter.create(MESSAGES), dates);
        FrozenDossier frozen = new FrozenDossier(ID, ID, dossier.phase(), 1, ID, "{}", HASH, Instant.EPOCH);
        LocaleContextHolder.setLocale(SPANISH);
        try {
            return pdf.render("Cafés especiales de montaña", REFERENCE, frozen, dossier);
        } finally {
            LocaleContextHolder.resetLocaleContext();
        }
    }

    private static MessageSource messages() {
        ResourceBundleMessageSource messages = new ResourceBundleMessageSource();
        try (var files = Files.list(Path.of("src/main/resources/i18n"))) {
            messages.setBasenames(files.filter(Files::isRegularFile)
                    .map(it -> it.getFileName().toString())
                    .filter(it -> !it.contains("_en"))
                    .map(it -> "i18n/" + it.replace(".properties", ""))
                    .toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        messages.setDefaultEncoding("UTF-8");
        messages.setFallbackToSystemLocale(false);
        return messages;
    }
}
