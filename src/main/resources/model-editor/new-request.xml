<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" id="Definitions_Request" targetNamespace="http://bpmn.io/schema/bpmn">
  <bpmn:process id="request" isExecutable="true" camunda:historyTimeToLive="P3650D">
    <bpmn:startEvent id="StartEvent_Requested"/>
  </bpmn:process>
  <bpmndi:BPMNDiagram id="Diagram_Request">
    <bpmndi:BPMNPlane id="Plane_Request" bpmnElement="request"/>
  </bpmndi:BPMNDiagram>
</bpmn:definitions>
