CREATE INDEX results_indicator_responsible ON results_indicator (responsible);
