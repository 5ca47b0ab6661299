package org.hito.results.reading.web;

import java.util.ArrayList;
import java.util.List;
import org.hito.results.change.ChangeBaseline;
import org.hito.results.indicator.AddTargets;
import org.hito.results.indicator.FreezeBaseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.measurement.RecordMeasurement;
import org.springframework.stereotype.Component;

/** What the reader of an indicator may do about it now, in the words of the interface. */
@Component
class IndicatorActs {

    private final RecordMeasurement record;
    private final FreezeBaseline freeze;
    private final AddTargets aim;
    private final ChangeBaseline change;

    IndicatorActs(RecordMeasurement record, FreezeBaseline freeze, AddTargets aim, ChangeBaseline change) {
        this.record = record;
        this.freeze = freeze;
        this.aim = aim;
        this.change = change;
    }

    List<String> open(Indicator it) {
        List<String> open = new ArrayList<>();
        if (record.permission(it).isGranted()) {
            open.add("measure");
        }
        if (freeze.permission(it).isGranted()) {
            open.add("freeze");
        }
        if (aim.permission(it).isGranted()) {
            open.add("aim");
        }
        if (change.permission(it).isGranted()) {
            open.add("change");
        }
        return open;
    }
}
