package org.hito.briefing.pack;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hito.briefing.brief.BriefTexts;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.platform.print.Rendering;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Builds the meeting pack, one PDF with the agenda, briefs and documents of a council session, for the current user. Packs
 * are not stored, so a recusal applies to the next download.
 */
@Component
public class MeetingPack {

    private static final int FEW_DOCUMENTS = 2;

    /** Receives the finished file, which is deleted afterwards. */
    public interface Receiver {
        void accept(Path pdf) throws IOException;
    }

    /**
     * @param point null for the annex of an advisory council
     * @param offset the number of pages between the agenda and this entry; null if it has no pages
     */
    public record Entry(
            @Nullable AgendaPoint point,
            String title,
            String note,
            @Nullable Integer offset) {}

    public record Cover(Session meeting, String body, List<Entry> entries, int firstPage) {}

    private final Bodies bodies;
    private final AgendaVoteTransfers voteTransfers;
    private final AgendaItemChapters agendaItemChapters;
    private final AdvisoryChapter advisory;
    private final PackPrinter printer;
    private final PackBinder binder;
    private final PackProgress progress;
    private final BriefTexts texts;

    MeetingPack(
            Bodies bodies,
            AgendaVoteTransfers voteTransfers,
            AgendaItemChapters agendaItemChapters,
            AdvisoryChapter advisory,
            PackPrinter printer,
            PackBinder binder,
            PackProgress progress,
            BriefTexts texts) {
        this.bodies = bodies;
        this.voteTransfers = voteTransfers;
        this.agendaItemChapters = agendaItemChapters;
        this.advisory = advisory;
        this.printer = printer;
        this.binder = binder;
        this.progress = progress;
        this.texts = texts;
    }

    /** Whether the pack takes long enough to need a progress page. */
    public boolean isLarge(Session session) {
        return voteTransfers
                        .all(session.agenda().stream().map(AgendaPoint::item).toList())
                        .stream()
                        .mapToInt(it -> it.papers().size())
                        .sum()
                > FEW_DOCUMENTS;
    }

    /** The caller has checked that the user sees the session. */
    public void write(Session session, Receiver receiver) throws IOException {
        try (PackFiles files = new PackFiles()) {
            Path pdf;
            try {
                pdf = Rendering.run(() -> build(session, files));
            } finally {
                progress.end();
            }
            receiver.accept(pdf);
        }
    }

    private Path build(Session session, PackFiles files) throws IOException {
        List<Entry> entries = new ArrayList<>();
        List<List<PdfPart>> chapters = new ArrayList<>();
        for (AgendaPoint point : session.agenda()) {
            Optional<String> note = noteInsteadOfPages(point);
            String title = agendaItemChapters.isRecused(point) ? texts.get("pack.recused") : point.title();
            entries.add(new Entry(point, title, note.orElse(""), note.isPresent() ? null : pages(chapters)));
            if (note.isEmpty()) {
                chapters.add(agendaItemChapters.print(session, point, files));
            }
            progress.set(session, 100 * entries.size() / (session.agenda().size() + 1));
        }
        Body body = bodies.get(session.body());
        Optional<AdvisoryChapter.View> annex = advisory.of(body);
        if (annex.isPresent()) {
            String title = texts.get("pack.advisory");
            entries.add(new Entry(null, title, "", pages(chapters)));
            chapters.add(List.of(files.add(title, printer.print(session, "advisory", title, annex.get()))));
        }
        PdfPart cover = cover(new Cover(session, body.nameAt(session.ended()), entries, 2), files);
        if (cover.pages() > 1) {
            cover = cover(new Cover(session, body.nameAt(session.ended()), entries, cover.pages() + 1), files);
        }
        Path pdf = files.newFile();
        binder.bind(cover, chapters, pdf);
        return pdf;
    }

    private Optional<String> noteInsteadOfPages(AgendaPoint point) {
        if (agendaItemChapters.isRecused(point)) {
            return Optional.of(texts.get("pack.recused.note"));
        }
        return point.status() == AgendaStatus.LEFT_OUT
                ? Optional.of(texts.get("status.LEFT_OUT"))
                : agendaItemChapters.agendaText(point);
    }

    private PdfPart cover(Cover cover, PackFiles files) throws IOException {
        return files.add(
                texts.get("council.session.agenda"),
                printer.print(cover.meeting(), "cover", texts.get("pack.title") + " · " + cover.body(), cover));
    }

    private static int pages(List<List<PdfPart>> chapters) {
        return chapters.stream().flatMap(List::stream).mapToInt(PdfPart::pages).sum();
    }
}
