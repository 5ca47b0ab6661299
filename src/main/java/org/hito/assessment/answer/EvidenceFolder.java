package org.hito.assessment.answer;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.hito.assessment.questionnaire.Questionnaire;
import org.hito.assessment.questionnaire.Questionnaires;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.document.FileDownload;
import org.hito.initiative.document.ReadDocument;
import org.hito.integration.table.CitedRow;
import org.hito.integration.table.LiveTableCatalogue;
import org.hito.integration.table.LiveTableFileWriter;
import org.hito.integration.table.TableDescription;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.file.FileNames;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.util.StreamUtils;
import org.springframework.web.util.UriUtils;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/** Writes an assessment as a ZIP: an index, the questionnaire, and a folder for each item with its records and their files. */
@Component
public class EvidenceFolder {

    private static final Pattern DOCUMENT_ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final int RECORDS_IN_INDEX = 100;

    /** @param link relative to the index; null if the file was left out, and the text then says why */
    public record ListedFile(String text, @Nullable String link) {}

    private final Assessor assessor;
    private final Questionnaires questionnaires;
    private final LiveTableCatalogue catalogue;
    private final Documents documents;
    private final ReadDocument reader;
    private final AnswerTexts texts;
    private final ITemplateEngine templates;
    private final CommunityCalendar calendar;
    private final PublicUrl publicUrl;

    EvidenceFolder(
            Assessor assessor,
            Questionnaires questionnaires,
            LiveTableCatalogue catalogue,
            Documents documents,
            ReadDocument reader,
            AnswerTexts texts,
            ITemplateEngine templates,
            CommunityCalendar calendar,
            PublicUrl publicUrl) {
        this.assessor = assessor;
        this.questionnaires = questionnaires;
        this.catalogue = catalogue;
        this.documents = documents;
        this.reader = reader;
        this.texts = texts;
        this.templates = templates;
        this.calendar = calendar;
        this.publicUrl = publicUrl;
    }

    public void write(Assessor.Selection selection, OutputStream out) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(StreamUtils.nonClosing(out));
        String scheme = selection.questionnaire().id();
        putText(zip, scheme + ".yaml", questionnaires.source(scheme));
        Map<String, List<ListedFile>> files = new HashMap<>();
        InitiativeAssessment assessment = assessor.answer(selection, RECORDS_IN_INDEX, (item, cited) -> {
            try {
                files.put(item.id(), putItem(zip, selection, item, cited));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        Map<String, Object> model = Map.of(
                "assessment",
                assessment,
                "initiative",
                selection.initiative().name(),
                "files",
                files,
                "site",
                publicUrl.forResponse(""));
        putText(
                zip,
                "index.html",
                templates.process("assessment/index-paper", new Context(LocaleContextHolder.getLocale(), model)));
        zip.close();
    }

    private List<ListedFile> putItem(
            ZipOutputStream zip, Assessor.Selection selection, Questionnaire.Item item, List<CitedRow> cited)
            throws IOException {
        if (item.query() == null || cited.isEmpty()) {
            return List.of();
        }
        String folder = "%02d-%s/".formatted(selection.questionnaire().items().indexOf(item) + 1, item.id());
        TableDescription table = catalogue.get(item.query().table().name());
        List<ListedFile> files = new ArrayList<>(List.of(begin(zip, folder, table.name() + ".xlsx")));
        new LiveTableFileWriter(
                        table,
                        calendar.zone(),
                        after -> new PageOf<>(
                                cited.stream().map(CitedRow::values).toList(), null))
                .writeXlsx(() -> StreamUtils.nonClosing(zip));
        List<String> ids = cited.stream()
                .flatMap(it -> DOCUMENT_ID.matcher(it.files()).results())
                .map(MatchResult::group)
                .distinct()
                .toList();
        for (DocumentView document : documents.views(selection.initiative().id(), ids)) {
            files.add(putDocument(zip, folder, files.size(), document));
        }
        return files;
    }

    /** @param number keeps files of the same name apart */
    private ListedFile putDocument(ZipOutputStream zip, String folder, int number, DocumentView document)
            throws IOException {
        if (!reader.mayRead(document)) {
            return new ListedFile(texts.text("assessment.folder.hidden"), null);
        }
        FileDownload file = reader.download(document);
        if (!file.content().sha256().equals(file.sha256())) {
            return new ListedFile(texts.text("assessment.folder.changed", file.name()), null);
        }
        ListedFile listed = begin(zip, folder, number + "-" + FileNames.safe(file.name()));
        file.content().writeTo(zip);
        return listed;
    }

    private static ListedFile begin(ZipOutputStream zip, String folder, String name) throws IOException {
        zip.putNextEntry(new ZipEntry(folder + name));
        return new ListedFile(name, UriUtils.encodePath(folder + name, StandardCharsets.UTF_8));
    }

    private static void putText(ZipOutputStream zip, String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
