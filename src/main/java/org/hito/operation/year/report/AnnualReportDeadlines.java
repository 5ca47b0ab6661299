package org.hito.operation.year.report;

import java.util.List;
import java.util.stream.IntStream;
import org.hito.operation.year.ReadableYearDeadlines;
import org.hito.operation.year.YearDueDates;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.deadline.Deadline;
import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * Supplies the due date of a running year's annual report as a deadline. After the last progress report it is hidden from
 * the report's writers, whose tasks then show that date.
 */
@Component
class AnnualReportDeadlines implements DeadlineSource {

    /** The due dates depend on holidays, so they are computed here for the years that may still be running. */
    private static final int YEARS_BACK = 5;

    private final YearDueDates yearDueDates;
    private final CommunityCalendar calendar;
    private final ReadableYearDeadlines readable;

    AnnualReportDeadlines(YearDueDates yearDueDates, CommunityCalendar calendar, ReadableYearDeadlines readable) {
        this.yearDueDates = yearDueDates;
        this.calendar = calendar;
        this.readable = readable;
    }

    @Override
    public String kind() {
        return "ANNUAL_REPORT";
    }

    @Override
    public String rows() {
        return """
                SELECT y.id, due.day, y.year::text AS title, y.initiative, '/initiatives/' || y.initiative || '/years/' || y.year AS path,
                  ceil(y.first_quarter * y.periods / 4.0) + y.reported > y.periods AS has_task
                FROM unnest(:reportYears::int[], :reportDays::date[]) AS due (year, day)
                CROSS JOIN LATERAL (SELECT * FROM operation_year WHERE year = due.year AND status = 'APPROVED' OFFSET 0) y
                """;
    }

    @Override
    public String readers() {
        return READERS + " AND NOT (d.has_task AND " + DIRECTOR_AND_PROFESSIONAL + ")";
    }

    @Override
    public String owners() {
        return "NOT d.has_task AND " + DIRECTOR;
    }

    @Override
    public StatementSpec bind(StatementSpec statement) {
        int now = calendar.today().getYear();
        int[] years = IntStream.rangeClosed(now - YEARS_BACK, now + 1).toArray();
        return statement
                .param("reportYears", years)
                .param(
                        "reportDays",
                        IntStream.of(years)
                                .mapToObj(it -> yearDueDates.reportDay(it).toString())
                                .toArray(String[]::new));
    }

    @Override
    public List<Deadline> readable(List<Deadline> found) {
        return readable.of(found);
    }
}
