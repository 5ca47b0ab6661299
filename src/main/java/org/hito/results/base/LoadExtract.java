package org.hito.results.base;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.file.FileNames;
import org.hito.platform.lock.Permits;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.file.SheetStreamer;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.OpenQuestions;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.ImportProgress;
import org.springframework.context.MessageSource;
import org.springframework.core.io.Resource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Imports an extract of the mercantile register and counts the cluster's firms in it. The file is read before the
 * transaction begins, and is not stored.
 */
@Component
public class LoadExtract {

    private static final int MAX_SOURCE = 200;
    private static final int FIRST_YEAR = 1990;

    /** One file at a time, because a format that cannot be streamed can take a third of the heap. */
    private final Permits turn = new Permits(1);

    private final BusinessBases bases;
    private final ExtractImports imports;
    private final SheetStreamer streamer;
    private final ImportProgress progress;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final TransactionTemplate transaction;
    private final MessageSource texts;

    LoadExtract(
            BusinessBases bases,
            ExtractImports imports,
            SheetStreamer streamer,
            ImportProgress progress,
            TeamAccess team,
            CommunityCalendar calendar,
            TransactionTemplate transaction,
            MessageSource texts) {
        this.bases = bases;
        this.imports = imports;
        this.streamer = streamer;
        this.progress = progress;
        this.team = team;
        this.calendar = calendar;
        this.transaction = transaction;
        this.texts = texts;
    }

    /** Returns the base by this extract, even if a newer one exists. An open question refuses the whole file. */
    public BusinessBase execute(Initiative initiative, Resource file, ExtractDetails details, Answers answers) {
        try (UploadedExtract upload = read(initiative, file, details)) {
            return count(initiative, upload, answers);
        }
    }

    UploadedExtract read(Initiative initiative, Resource file, ExtractDetails details) {
        team.permission(initiative).require();
        LocalDate day = Objects.requireNonNullElseGet(details.asOf(), calendar::today);
        if (calendar.ahead(day) || day.getYear() < FIRST_YEAR) {
            throw new BadInput("problem.extract-date", String.valueOf(FIRST_YEAR));
        }
        String name = FileNames.safe(Objects.requireNonNullElse(file.getFilename(), "extract.csv"));
        String source = details.source().isBlank() ? name : details.source().strip();
        if (source.length() > MAX_SOURCE) {
            throw new BadInput("problem.extract-source", MAX_SOURCE);
        }
        Integer revision = details.ciiuRevision();
        if (revision != null && !RegisterExtract.REVISIONS.contains(revision)) {
            throw new BadInput("problem.extract-revision");
        }
        return new UploadedExtract(
                UUID.randomUUID(), initiative.id(), name, sha256(file), copy(name, file), day, source, revision);
    }

    private static String sha256(Resource file) {
        try (InputStream content = file.getInputStream()) {
            return DigestUtils.sha256Hex(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ExtractFile copy(String name, Resource file) {
        try (ImportProgress.Task task = progress.track(name)) {
            ExtractFile extract = new ExtractFile(new ExtractHeadings(texts), task::reach);
            try (var _ = turn.take("problem.sheet-busy")) {
                streamer.read(name, file, extract);
                requireHeadings(extract);
                return extract;
            } catch (RuntimeException rejected) {
                extract.close();
                throw rejected;
            }
        }
    }

    private void requireHeadings(ExtractFile extract) {
        if (!extract.missing().isEmpty()) {
            throw new BadInput(
                    "problem.sheet-missing-headings",
                    extract.missing().stream()
                            .map(it -> Message.of(it).in(texts))
                            .collect(Collectors.joining(", ")),
                    Sheet.MOST_TITLES);
        }
    }

    BusinessBase count(Initiative initiative, UploadedExtract upload, Answers answers) {
        ExtractInterpreter reading = new ExtractInterpreter(upload.file(), answers);
        List<Question> open =
                reading.questions().stream().filter(Question::open).toList();
        if (!open.isEmpty()) {
            throw new OpenQuestions(open, texts);
        }
        int revision = reading.revision(upload.ciiuRevision());
        ClusterScope scope = bases.scope(initiative);
        Set<Long> participants = BusinessBases.nits(bases.participants(initiative.id()));
        try (var _ = turn.take("problem.sheet-busy")) {
            FirmCounter.Count count = reading.count(scope, participants, upload.asOf(), revision);
            long participating =
                    LongStream.of(count.nits()).filter(participants::contains).count();
            CountedExtract counted = new CountedExtract(
                    scope, upload.asOf(), upload.source(), revision, reading.declaredActive(), count, participating);
            return Objects.requireNonNull(transaction.execute(status -> store(initiative, upload, counted)));
        }
    }

    private BusinessBase store(Initiative initiative, UploadedExtract upload, CountedExtract counted) {
        team.permission(initiative.id()).require();
        UUID id = imports.add(upload.fileName(), upload.sha256(), counted);
        return bases.by(initiative, it -> it.id().equals(id)).loaded(id);
    }
}
