package org.hito.briefing.pack;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.briefing.brief.IfPermitted;
import org.hito.briefing.pack.PackDocument.Omission;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.ItemTitles;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.session.AgendaDocument;
import org.hito.council.session.Session;
import org.hito.council.session.agenda.AgendaAttachments;
import org.hito.council.session.agenda.AgendaDocumentTable;
import org.hito.creation.dossier.DossierPdf;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.creation.revision.RevisionChanges;
import org.hito.creation.revision.RevisionComparison;
import org.hito.creation.revision.RevisionSubmission;
import org.hito.creation.revision.RevisionSubmissions;
import org.hito.creation.revision.VisibleRevisions;
import org.hito.document.DocumentView;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.initiative.document.ReadDocument;
import org.hito.operation.year.query.VisibleYears;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.ProblemException;
import org.hito.project.document.ReadProjectSheet;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Fetches the documents of an agenda item for a session's meeting pack. Each goes through the same access check as its own
 * page.
 */
@Component
class AgendaItemDocuments {

    private static final Pattern ATTACHMENT = Pattern.compile("/sessions/[^/]+/papers/([^/]+)");
    private static final Pattern MINUTES = Pattern.compile("/minutes/([^/]+)");
    private static final Pattern DOSSIER = Pattern.compile("/initiatives/([^/]+)/dossier\\?phase=(\\w+)&round=(\\d+)");
    private static final Pattern YEAR = Pattern.compile("/initiatives/([^/]+)/years/(\\d+)/papers/(\\d+)");
    private static final Pattern PROJECT = Pattern.compile("/projects/([^/]+)/sheets/(\\d+)");

    private final AgendaAttachments attachmentAccess;
    private final AgendaDocumentTable agendaDocumentTable;
    private final MinutesAccess minutesAccess;
    private final MinutesPdf minutes;
    private final VisibleDossiers dossiers;
    private final DossierPdf dossierPdf;
    private final VisibleYears years;
    private final ReadProjectSheet sheets;
    private final ReadDocument readDocument;
    private final PackPrinter printer;
    private final ItemTitles titles;
    private final JsonMapper json;
    private final RevisionSubmissions revisionSubmissions;
    private final VisibleRevisions revisions;
    private final RevisionComparison revisionComparison;

    AgendaItemDocuments(
            AgendaAttachments attachmentAccess,
            AgendaDocumentTable agendaDocumentTable,
            MinutesAccess minutesAccess,
            MinutesPdf minutes,
            VisibleDossiers dossiers,
            DossierPdf dossierPdf,
            VisibleYears years,
            ReadProjectSheet sheets,
            ReadDocument readDocument,
            PackPrinter printer,
            ItemTitles titles,
            JsonMapper json,
            RevisionSubmissions revisionSubmissions,
            VisibleRevisions revisions,
            RevisionComparison revisionComparison) {
        this.attachmentAccess = attachmentAccess;
        this.agendaDocumentTable = agendaDocumentTable;
        this.minutesAccess = minutesAccess;
        this.minutes = minutes;
        this.dossiers = dossiers;
        this.dossierPdf = dossierPdf;
        this.years = years;
        this.sheets = sheets;
        this.readDocument = readDocument;
        this.printer = printer;
        this.titles = titles;
        this.json = json;
        this.revisionSubmissions = revisionSubmissions;
        this.revisions = revisions;
        this.revisionComparison = revisionComparison;
    }

    private record Request(Session session, String name, String path, String sha256, PackFiles files) {

        List<PackDocument> included(byte[] pdf) throws IOException {
            return List.of(PackDocument.included(files.add(name, pdf), path));
        }

        List<PackDocument> linked(Omission why) {
            return List.of(PackDocument.linked(name, path, why));
        }
    }

    /** The document, followed by its annexes. */
    List<PackDocument> of(Session session, ItemDocument itemDocument, PackFiles files) throws IOException {
        Request request = new Request(
                session, titles.say(itemDocument.name()), itemDocument.href(), itemDocument.sha256(), files);
        try {
            return fetch(request);
        } catch (NotFound | NotAllowed rejected) {
            return request.linked(Omission.RESTRICTED);
        } catch (ProblemException | JacksonException tampered) {
            return request.linked(Omission.CHANGED);
        }
    }

    private List<PackDocument> fetch(Request request) throws IOException {
        Matcher path = ATTACHMENT.matcher(request.path());
        if (path.matches()) {
            AgendaDocument file = attachmentAccess.readable(request.session(), Ids.of(path.group(1)));
            return List.of(request.files().attach(agendaDocumentTable.download(file), request.path()));
        }
        if (path.usePattern(MINUTES).matches()) {
            return request.included(minutes.file(
                            minutesAccess.visible(Ids.of(path.group(1))),
                            LocaleContextHolder.getLocale().getLanguage())
                    .content());
        }
        if (path.usePattern(DOSSIER).matches()) {
            return dossier(
                    request,
                    dossiers.initiative(Ids.of(path.group(1))),
                    Phase.valueOf(path.group(2)),
                    Integer.parseInt(path.group(3)));
        }
        if (path.usePattern(YEAR).matches()) {
            return year(
                    request,
                    years.document(
                            Ids.of(path.group(1)), Integer.parseInt(path.group(2)), Integer.parseInt(path.group(3))));
        }
        if (path.usePattern(PROJECT).matches()) {
            return project(request, sheets.of(Ids.of(path.group(1)), Integer.parseInt(path.group(2))));
        }
        Optional<RevisionSubmission> revision = revisionSubmissions.at(request.path());
        return revision.isPresent() ? revision(request, revision.get()) : request.linked(Omission.ONLINE);
    }

    private List<PackDocument> revision(Request request, RevisionSubmission submission) throws IOException {
        revisions.requireReadable(submission);
        Optional<RevisionChanges> changes = revisionComparison
                .of(submission)
                .filter(it -> submission.sha256().equals(request.sha256()));
        return changes.isPresent()
                ? request.included(printer.print(request.session(), "revision", request.name(), changes.get()))
                : request.linked(Omission.CHANGED);
    }

    /** Includes the annexes that the director chose for the council. The evidence of each step stays in the online dossier. */
    private List<PackDocument> dossier(Request request, Initiative initiative, Phase phase, int submission)
            throws IOException {
        FrozenDossier dossier = dossiers.frozen(initiative, phase, submission);
        List<String> annexes = json.readTree(dossier.content())
                .path("entries")
                .valueStream()
                .filter(it -> it.path("form").asString("").equals("submit-milestone"))
                .flatMap(it -> it.path("evidence").propertyNames().stream())
                .toList();
        return withAnnexes(request, dossierPdf.print(initiative, dossier), annexes);
    }

    private List<PackDocument> year(Request request, VisibleYears.FrozenDocument document) throws IOException {
        return document.intact()
                ? request.included(printer.print(request.session(), "year", request.name(), document.year()))
                : request.linked(Omission.CHANGED);
    }

    private List<PackDocument> project(Request request, ReadProjectSheet.Sheet sheet) throws IOException {
        if (!sheet.intact()) {
            return request.linked(Omission.CHANGED);
        }
        return withAnnexes(
                request,
                printer.print(request.session(), "project", request.name(), sheet.project()),
                sheet.documents().stream()
                        .map(it -> it.id().toString())
                        .distinct()
                        .toList());
    }

    private List<PackDocument> withAnnexes(Request request, byte[] pdf, List<String> annexes) throws IOException {
        List<PackDocument> documents = new ArrayList<>(request.included(pdf));
        for (String id : annexes) {
            Optional<DocumentView> annex = IfPermitted.read(() -> readDocument.view(id));
            if (annex.isPresent()) {
                documents.add(request.files().attach(readDocument.download(annex.get()), "/documents/" + id));
            }
        }
        return documents;
    }
}
