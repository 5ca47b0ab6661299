package org.hito.results.base;

import java.time.LocalDate;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.file.FileNames;
import org.hito.spreadsheet.upload.StreamedImports;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Counts an extract of the mercantile register. The file is read before the transaction begins, and is not stored. */
@Component
public class LoadExtract {

    private static final int MAX_SOURCE = 200;
    private static final int FIRST_YEAR = 1990;

    private final BusinessBases bases;
    private final ExtractTable table;
    private final StreamedImports imports;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final TransactionTemplate transaction;

    LoadExtract(
            BusinessBases bases,
            ExtractTable table,
            StreamedImports imports,
            TeamAccess team,
            CommunityCalendar calendar,
            TransactionTemplate transaction) {
        this.bases = bases;
        this.table = table;
        this.imports = imports;
        this.team = team;
        this.calendar = calendar;
        this.transaction = transaction;
    }

    /**
     * @param asOf the date of the data; today by default
     * @param source the file's name by default
     * @return the base by this extract, even if a newer one exists
     */
    public BusinessBase execute(Initiative initiative, Resource file, @Nullable LocalDate asOf, String source) {
        team.permission(initiative).require();
        LocalDate day = asOf == null ? calendar.today() : asOf;
        if (calendar.ahead(day) || day.getYear() < FIRST_YEAR) {
            throw new BadInput("problem.extract-date", String.valueOf(FIRST_YEAR));
        }
        String name = FileNames.safe(Objects.requireNonNullElse(file.getFilename(), "extract.csv"));
        String named = source.isBlank() ? name : source.strip();
        if (named.length() > MAX_SOURCE) {
            throw new BadInput("problem.extract-source", MAX_SOURCE);
        }
        ClusterScope scope = bases.scope(initiative);
        Set<Long> participants = BusinessBases.nits(bases.participants(initiative.id()));
        FirmCounter counter = new FirmCounter(scope, participants);
        imports.read(name, file, ExtractColumn.class, counter.requiredColumns(), counter);
        FirmCounter.Count count = counter.result();
        long participating =
                LongStream.of(count.nits()).filter(participants::contains).count();
        return Objects.requireNonNull(transaction.execute(status -> {
            team.permission(initiative.id()).require();
            UUID id = table.add(scope, day, named, count, participating);
            return bases.by(initiative, it -> it.id().equals(id));
        }));
    }
}
