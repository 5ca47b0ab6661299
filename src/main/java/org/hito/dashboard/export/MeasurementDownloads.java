package org.hito.dashboard.export;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.Ids;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.download.ListExport;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.Measurements;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Exports the measurements of an initiative to those who see its indicators. Values of single firms are never exported. */
@RestController
class MeasurementDownloads {
    private final Indicators indicators;
    private final Measurements measurements;
    private final ListExportInterceptor listExportInterceptor;

    MeasurementDownloads(
            Indicators indicators, Measurements measurements, ListExportInterceptor listExportInterceptor) {
        this.indicators = indicators;
        this.measurements = measurements;
        this.listExportInterceptor = listExportInterceptor;
    }

    private record Row(Indicator indicator, Measurement measurement) {}

    @GetMapping({"/initiatives/{id}/measurements.csv", "/api/initiatives/{id}/measurements.csv"})
    @ExpensiveExport
    @Operation(summary = "Export the measurements of an initiative as a CSV file that can be imported again")
    void csv(@PathVariable String id, HttpServletResponse response) throws IOException {
        UUID initiative = Ids.ofInitiative(id);
        listExportInterceptor.csv(list(initiative), page(initiative), response);
    }

    @GetMapping({"/initiatives/{id}/measurements.xlsx", "/api/initiatives/{id}/measurements.xlsx"})
    @ExpensiveExport
    @Operation(summary = "Export the measurements of an initiative as a workbook that can be imported again")
    void xlsx(@PathVariable String id, HttpServletResponse response) throws IOException {
        UUID initiative = Ids.ofInitiative(id);
        listExportInterceptor.xlsx(List.of(list(initiative)), page(initiative), response);
    }

    private ListExport<Row> list(UUID initiative) {
        List<Indicator> visible = indicators.of(initiative);
        Map<UUID, List<Measurement>> stored = measurements.ofInitiative(initiative);
        List<Row> rows = visible.stream()
                .flatMap(indicator ->
                        stored.getOrDefault(indicator.id(), List.of()).stream().map(it -> new Row(indicator, it)))
                .toList();
        return ListExport.of("measurements", rows)
                .column("indicator", it -> it.indicator().name())
                .column("date", it -> it.measurement().on())
                // 7.250 would be ambiguous in a CSV file
                .column("value", it -> it.measurement().value().setScale(2, RoundingMode.HALF_UP))
                .column("unit", it -> it.indicator().unit())
                .column("source", it -> it.measurement().source());
    }

    private static String page(UUID initiative) {
        return "/initiatives/" + initiative + "/results";
    }
}
