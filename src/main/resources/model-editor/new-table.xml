<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" xmlns:camunda="http://camunda.org/schema/1.0/dmn" id="Definitions_Table" name="Tabla de decisión" namespace="https://hito.org/dmn">
  <decision id="new-table" camunda:historyTimeToLive="P3650D">
    <decisionTable id="DecisionTable_1" hitPolicy="FIRST">
      <input id="Input_1" label="Valor">
        <inputExpression id="InputExpression_1" typeRef="number">
          <text>amount</text>
        </inputExpression>
      </input>
      <output id="Output_1" label="Resultado" name="result" typeRef="boolean" />
      <rule id="Rule_1">
        <inputEntry id="InputEntry_1"><text>&gt;= 100</text></inputEntry>
        <outputEntry id="OutputEntry_1"><text>true</text></outputEntry>
      </rule>
      <rule id="Rule_2">
        <inputEntry id="InputEntry_2"><text>-</text></inputEntry>
        <outputEntry id="OutputEntry_2"><text>false</text></outputEntry>
      </rule>
    </decisionTable>
  </decision>
</definitions>
