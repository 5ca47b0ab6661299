package org.hito.dashboard.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.hito.dashboard.report.ReportPaper.Part;
import org.hito.dashboard.report.ReportPaper.Table;

/**
 * Keeps what is told of one initiative on one page: short lists stay whole, the long ones take turns while there is room, and say
 * how much of them is missing. Heights are reckoned, for a report on sixty initiatives is not printed twice.
 */
final class OnePage {

    /** Of a page without its margins, below name and standing of the initiative, with a little to spare. In millimetres, as the rest. */
    private static final double ROOM = 230;

    private static final double HEADING = 12.5;
    private static final double HEADINGS_OF_COLUMNS = 5.5;
    private static final double LINE = 4.7;
    private static final double ROUND_A_ROW = 2.3;
    private static final double ROUND_A_SENTENCE = 1.5;

    /** Letters that certainly stand in one line: of the first column, of the others together, of the page. */
    private static final int FIRST = 33;

    private static final int OTHERS = 46;
    private static final int WHOLE = 92;

    private static final int SHORT = 4;

    private final ReportWords words;
    private double left = ROOM;

    private OnePage(ReportWords words) {
        this.words = words;
    }

    static Part of(Part all, ReportWords words) {
        return new OnePage(words).cut(all);
    }

    /** A list, how high each of its entries is, and how many of them stay. */
    private static final class Share {

        private final List<Double> heights;
        private int taken;
        private boolean full;

        Share(List<Double> heights) {
            this.heights = heights;
        }

        boolean waits() {
            return !full && taken < heights.size();
        }
    }

    private Part cut(Part all) {
        List<Share> tables = all.tables().stream()
                .map(it -> new Share(it.rows().stream().map(OnePage::height).toList()))
                .toList();
        Share done = new Share(all.done().stream()
                .map(it -> ROUND_A_SENTENCE + LINE * lines(it, WHOLE))
                .toList());
        // each list has its heading, and a line for what may be missing
        left -= tables.size() * (HEADING + HEADINGS_OF_COLUMNS + LINE + ROUND_A_ROW);
        left -= HEADING + LINE + ROUND_A_SENTENCE;
        List<Share> lists = new ArrayList<>(tables);
        lists.add(done);
        lists.stream().filter(it -> it.heights.size() <= SHORT).forEach(it -> take(it, it.heights.size()));
        takeTurns(lists);
        // nothing is missing of these, and their lines for it are free
        left += lists.stream().filter(it -> it.taken == it.heights.size()).count() * (LINE + ROUND_A_SENTENCE);
        lists.forEach(it -> it.full = false);
        takeTurns(lists);
        List<Table> kept = new ArrayList<>();
        for (int i = 0; i < tables.size(); i++) {
            kept.add(first(all.tables().get(i), tables.get(i).taken));
        }
        return new Part(all.name(), all.note(), kept, sentences(all.done(), done.taken));
    }

    private void takeTurns(List<Share> lists) {
        while (lists.stream().anyMatch(Share::waits)) {
            lists.stream().filter(Share::waits).forEach(it -> take(it, 1));
        }
    }

    private void take(Share share, int entries) {
        for (int i = 0; i < entries && share.waits(); i++) {
            double height = share.heights.get(share.taken);
            if (height > left) {
                share.full = true;
            } else {
                left -= height;
                share.taken++;
            }
        }
    }

    private Table first(Table table, int rows) {
        int missing = table.rows().size() - rows;
        if (missing == 0) {
            return table;
        }
        List<String> last = new ArrayList<>(Collections.nCopies(table.headings().size(), ""));
        last.set(0, words.say("portfolio.report.more", missing));
        List<List<String>> kept = new ArrayList<>(table.rows().subList(0, rows));
        kept.add(last);
        return new Table(table.title(), table.headings(), kept);
    }

    private List<String> sentences(List<String> all, int taken) {
        if (taken == all.size()) {
            return all;
        }
        List<String> kept = new ArrayList<>(all.subList(0, taken));
        kept.add(words.say("portfolio.report.more-done"));
        return kept;
    }

    private static double height(List<String> row) {
        int most = lines(row.get(0), FIRST);
        for (String cell : row.subList(1, row.size())) {
            most = Math.max(most, lines(cell, OTHERS / (row.size() - 1)));
        }
        return ROUND_A_ROW + LINE * most;
    }

    private static int lines(String text, int letters) {
        return Math.max(1, (text.length() + letters - 1) / letters);
    }
}
